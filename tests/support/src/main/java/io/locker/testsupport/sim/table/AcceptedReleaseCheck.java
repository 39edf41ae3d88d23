package io.locker.testsupport.sim.table;

import io.locker.service.ServiceCall;
import io.locker.service.ServiceCall.ExecuteCommand;
import io.locker.service.ServiceMessage;
import io.locker.service.ServiceMessage.CommandExecuted;
import io.locker.service.ServiceMessage.ReleaseAccepted;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.Command;
import io.locker.statemachine.Reply;
import io.locker.testsupport.sim.world.CheckedProperty;
import io.locker.testsupport.sim.world.PlantedBug;
import io.locker.testsupport.sim.world.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks for one process that a release which the service has accepted finds its hold, and plants the bugs of that. */
final class AcceptedReleaseCheck {
    private final ServiceWorld world;
    private final Map<Long, ClaimId> releases = new HashMap<>();
    private final Set<Long> acceptedCalls = new HashSet<>();
    private final Set<ClaimId> acceptedClaims = new HashSet<>();

    AcceptedReleaseCheck(ServiceWorld world) {
        this.world = world;
    }

    /** Returns the call that is really sent. */
    ServiceCall sent(ExecuteCommand call) {
        ClaimId ended = null;
        if (call.command() instanceof Command.Release release) {
            ended = release.claim();
            releases.put(call.id(), ended);
        } else if (call.command() instanceof Command.Withdraw withdraw) {
            ended = withdraw.claim();
        }
        return ended != null && acceptedClaims.contains(ended) && world.has(PlantedBug.ACCEPTED_RELEASE_FORGOTTEN)
                ? new ExecuteCommand(call.id(), new Command.Heartbeat(ended.session()))
                : call;
    }

    /** Returns the messages that really arrive. */
    List<ServiceMessage> heard(List<ServiceMessage> messages) {
        List<ServiceMessage> heard = new ArrayList<>();
        for (ServiceMessage message : messages) {
            if (message instanceof CommandExecuted answer
                    && releases.containsKey(answer.id())
                    && world.has(PlantedBug.RELEASE_ACCEPTED_BLINDLY)) {
                heard.add(new ReleaseAccepted(answer.id()));
            }
            heard.add(message);
        }
        heard.forEach(this::check);
        return heard;
    }

    private void check(ServiceMessage message) {
        if (message instanceof ReleaseAccepted accepted) {
            acceptedCalls.add(accepted.id());
            acceptedClaims.add(releases.get(accepted.id()));
        } else if (message instanceof CommandExecuted answer
                && acceptedCalls.remove(answer.id())
                && !(answer.reply() instanceof Reply.Released)) {
            throw new Violation(
                    CheckedProperty.LOSS_IS_TOLD,
                    "A release was accepted although its hold had ended. claim=" + releases.get(answer.id()) + " reply="
                            + answer.reply());
        }
    }
}
