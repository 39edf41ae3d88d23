package io.locker.testsupport.sim.merging;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.LockInfo;
import io.locker.api.LockName;
import io.locker.api.OperationFailedException;
import io.locker.api.OutcomeUnknownException;
import io.locker.merging.WorkClaimSender.ClaimOutcome;
import io.locker.merging.WorkClaimSender.WorkClaim;
import io.locker.protocol.ClaimUpdate;
import io.locker.protocol.LockOperation;
import io.locker.protocol.LockOperation.WaitMode;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.ClaimOrigin;
import io.locker.statemachine.Demand;
import io.locker.testsupport.sim.world.CheckedProperty;
import io.locker.testsupport.sim.world.ClientSession;
import io.locker.testsupport.sim.world.EventScheduler;
import io.locker.testsupport.sim.world.PlantedBug;
import io.locker.testsupport.sim.world.Violation;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A claim with work in a simulated process, until it is settled, fails, or has the turn. */
final class SimWorkClaim implements WorkClaim {
    private static final long SESSION_PAUSE = 20 * EventScheduler.MILLI;

    private final SimWorkClaimSender client;
    private final LockName name;
    private final String work;
    private final WaitMode waitMode;
    private final long giveUpAt;
    private final CompletableFuture<ClaimOutcome> outcome = new CompletableFuture<>();
    private @Nullable ClientSession session;
    private @Nullable ClaimId id;
    private @Nullable SimTurn turn;
    private boolean isOriginal = true;
    private final CompletableFuture<Boolean> queued = new CompletableFuture<>();

    SimWorkClaim(SimWorkClaimSender client, LockName name, String work, WaitMode waitMode) {
        this.client = client;
        this.name = name;
        this.work = work;
        this.waitMode = waitMode;
        giveUpAt = client.time().nanos() + client.requestTimeout();
    }

    void sendAsLateCopy() {
        isOriginal = false;
        send();
    }

    /** Sends the claim as soon as the process has a session. */
    void send() {
        if (outcome.isDone()) {
            return;
        }
        ClientSession open = client.process().session();
        if (open != null) {
            session = open;
            id = new ClaimId(open.id(), open.nextClaim());
            client.register(id, this);
            Claim claim = new Claim(id, Demand.exclusive(), ClaimOrigin.NONE, work, List.of());
            client.process().submit(name, new LockOperation.Acquire(claim, waitMode));
        } else if (client.time().nanos() - giveUpAt < 0) {
            client.process().host().after(SESSION_PAUSE, this::send);
        } else {
            fail(new BackendUnavailableException("No session was opened in time.", null));
        }
    }

    /** Takes an update, and says whether it was the last. */
    boolean hear(ClaimUpdate update) {
        if (turn != null) {
            return turn.hear(update);
        }
        switch (update) {
            case ClaimUpdate.Queued _ -> queued.complete(true);
            case ClaimUpdate.Granted granted -> granted(granted);
            case ClaimUpdate.Settled settled -> {
                if (isOriginal && settled.result().contains(":-")) {
                    // A late copy of a failed operation is the case that a resource most easily gets wrong.
                    client.mayArriveLate(name, work);
                }
                outcome.complete(new ClaimOutcome.Settled(settled.result()));
            }
            case ClaimUpdate.Failed failed -> fail(failed.why());
            case ClaimUpdate.Withdrawn _ -> fail(new BackendUnavailableException("The claim was withdrawn.", null));
            default ->
                throw new Violation(
                        CheckedProperty.MERGED, "A claim with work received an unexpected update. update=" + update);
        }
        return turn == null && outcome.isDone();
    }

    private void granted(ClaimUpdate.Granted granted) {
        SimTurn held = new SimTurn(client, name, granted.grant(), Objects.requireNonNull(session));
        turn = held;
        if (held.isValid()) {
            outcome.complete(new ClaimOutcome.Granted(held));
        } else {
            fail(new BackendUnavailableException("The session ended before the lock was granted.", null));
            CompletableFuture<?> _ = held.release();
        }
    }

    private void fail(LockException why) {
        boolean wasKnown = queued.isDone() || why instanceof OutcomeUnknownException;
        if (client.has(PlantedBug.SENT_WORK_CALLED_UNSEEN)) {
            outcome.complete(new ClaimOutcome.Failed(new OperationFailedException(name, "The claim failed."), false));
        }
        if (wasKnown) {
            client.mayArriveLate(name, work);
        }
        outcome.complete(
                client.has(PlantedBug.WORK_TAKEN_FOR_DONE)
                        ? new ClaimOutcome.Settled("1:+")
                        : new ClaimOutcome.Failed(why, wasKnown));
    }

    void sessionLost(ClientSession lost) {
        if (turn != null && lost == session) {
            turn.lose();
        }
    }

    @Override
    public CompletableFuture<?> queued() {
        return queued;
    }

    @Override
    public CompletableFuture<ClaimOutcome> outcome() {
        return outcome;
    }

    @Override
    public void withdraw() {
        client.time().soon(() -> {
            if (id == null) {
                fail(new BackendUnavailableException("The claim was withdrawn.", null));
            } else if (!outcome.isDone()) {
                client.process().submit(name, new LockOperation.Withdraw(id));
            }
        });
    }

    @Override
    public LockInfo seen() {
        return new LockInfo(name, 0, List.of(), List.of(), Optional.empty(), false, false);
    }
}
