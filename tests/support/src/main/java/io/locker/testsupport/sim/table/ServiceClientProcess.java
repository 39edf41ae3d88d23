package io.locker.testsupport.sim.table;

import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.protocol.BackendRequest;
import io.locker.protocol.ClaimUpdate;
import io.locker.protocol.LockOperation;
import io.locker.replica.ParticipantSettings;
import io.locker.service.ServiceCall;
import io.locker.service.ServiceMessage;
import io.locker.service.ServiceMessage.LockInspected;
import io.locker.statemachine.Claim;
import io.locker.statemachine.Command;
import io.locker.statemachine.Command.RequestId;
import io.locker.tableclient.ServiceClient;
import io.locker.tableclient.ServiceClient.AnsweredQuestion;
import io.locker.tableclient.ServiceMessageTranslator;
import io.locker.testsupport.sim.world.ClientSession;
import io.locker.testsupport.sim.world.NetworkLink;
import io.locker.testsupport.sim.world.PlantedBug;
import io.locker.testsupport.sim.world.SimProcess;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One process that asks the service: the client that runs in production, its sessions, and its callers. */
final class ServiceClientProcess extends TableClientProcess {
    private static final int FIRST_NUMBER = 1_000_000;

    private final ServiceWorld world;
    private final SimProcess host;
    private final NetworkLink link;
    private final ServiceClient serviceClient;
    private final AcceptedReleaseCheck releases;
    private final Map<Long, BackendRequest> asked = new HashMap<>();
    private final Map<Long, Consumer<LockInspected>> looks = new HashMap<>();
    /** Requests that were sent before, where they are not sent again by mistake. */
    private final Set<RequestId> sent = new HashSet<>();

    private @Nullable SimServiceConnection present;
    private long renumbered;

    ServiceClientProcess(ServiceWorld world, int number, SimProcess host, NetworkLink link) {
        super(world, number, host, link);
        this.world = world;
        this.host = host;
        this.link = link;
        releases = new AcceptedReleaseCheck(world);
        serviceClient = new ServiceClient(
                ParticipantSettings.of("p" + number),
                world.scenario().times().timeout(),
                host.clock().now());
    }

    @Override
    void hand(LockName name, LockOperation operation) {
        serviceClient.want(name, operation, now());
    }

    @Override
    public void readWaitingWork(LockName name, Consumer<List<Claim>> found) {
        long ticket = serviceClient.look(name);
        looks.put(ticket, looked -> found.accept(serviceClient.waitingWork(name, looked)));
        host.after(world.scenario().times().timeout(), () -> {
            if (looks.remove(ticket) != null) {
                serviceClient.abandon(ticket);
            }
        });
        pump();
    }

    @Override
    public boolean asksForWaitingWork() {
        return true;
    }

    @Override
    long put(BackendRequest ask) {
        long ticket = serviceClient.ask(ask);
        asked.put(ticket, ask);
        return ticket;
    }

    @Override
    boolean abandon(long ticket) {
        asked.remove(ticket);
        return serviceClient.abandon(ticket);
    }

    @Override
    void end(String session) {
        serviceClient.sessionEnded(session, name -> TableWorld.ended());
    }

    @Override
    List<ClaimUpdate> updates() {
        return serviceClient.updates();
    }

    @Override
    void handOnAnswers() {
        for (AnsweredQuestion told : serviceClient.answers()) {
            BackendRequest ask = asked.remove(told.ticket());
            if (ask != null) {
                answered(told.ticket(), ServiceMessageTranslator.seen(ask, told.word()));
            }
            Consumer<LockInspected> look = looks.remove(told.ticket());
            if (look != null && told.word() instanceof LockInspected looked) {
                look.accept(looked);
            }
        }
        for (String session : serviceClient.endedSessions()) {
            leases().stream().filter(lease -> lease.id().equals(session)).forEach(ClientSession::endedAtBackend);
        }
    }

    @Override
    long machineDue() {
        return serviceClient.due(now());
    }

    @Override
    void act() {
        SimServiceConnection silent = present;
        if (silent != null && serviceClient.isSilent(now())) {
            silent.hangUp();
            ended(silent, TableWorld.UNKNOWN.why());
        }
        if (serviceClient.connects(now())) {
            connect();
        }
        List<ServiceCall> calls = bugged(serviceClient.calls(now()));
        SimServiceConnection connection = present;
        if (connection != null && !calls.isEmpty()) {
            trace.detail("process says", number(), calls);
            connection.send(calls);
        }
    }

    private void connect() {
        SimServiceConnection connection = new SimServiceConnection(world, this);
        boolean[] over = {false};
        long out = link.fate(true);
        if (out != NetworkLink.NEVER) {
            world.timeline().after(out, () -> {
                long in = link.fate(false);
                if (connection.open() && in != NetworkLink.NEVER) {
                    host.after(in, () -> connected(connection, over));
                }
            });
        }
        host.after(world.scenario().times().timeout(), () -> {
            if (!over[0]) {
                over[0] = true;
                serviceClient.ended(TableWorld.UNAVAILABLE.why(), now());
                pump();
            }
        });
    }

    private void connected(SimServiceConnection connection, boolean[] over) {
        if (!over[0]) {
            over[0] = true;
            present = connection;
            serviceClient.connected(now());
            pump();
        }
    }

    /** What is really sent. */
    private List<ServiceCall> bugged(List<ServiceCall> calls) {
        List<ServiceCall> changed = new ArrayList<>();
        for (ServiceCall call : calls) {
            if (!(call instanceof ServiceCall.ExecuteCommand carry)
                    || !(carry.command() instanceof Command.ClientCommand requested)) {
                changed.add(call);
                continue;
            }
            RequestId id = new RequestId(
                    requested.request().session(), requested.request().number(), 0);
            if (!world.has(PlantedBug.LINE_END_FORGETS_CALLS) || sent.add(id)) {
                changed.add(
                        releases.sent(new ServiceCall.ExecuteCommand(carry.id(), bugged(requested), carry.mayDefer())));
            }
        }
        return changed;
    }

    private Command bugged(Command.ClientCommand command) {
        if (!(command instanceof Command.Acquire acquire)) {
            return command;
        }
        RequestId request = acquire.request();
        if (world.has(PlantedBug.RETRY_RENUMBERED)) {
            renumbered++;
            request = new RequestId(request.session(), FIRST_NUMBER + renumbered, 0);
        }
        Claim claim = acquire.claim();
        if (world.has(PlantedBug.TOGETHER_APART)) {
            claim = Claim.of(claim.id(), claim.demand(), claim.origin());
        }
        return new Command.Acquire(request, acquire.lock(), claim, acquire.mayWait());
    }

    /** Something is heard on a connection. */
    void heard(SimServiceConnection connection, List<ServiceMessage> words) {
        if (connection == present) {
            trace.detail("process hears", number(), words);
            serviceClient.onMessages(releases.heard(words), now());
            pump();
        }
    }

    /** A connection is found to be dead. */
    void ended(SimServiceConnection connection) {
        if (connection == present) {
            connection.hangUp();
            ended(connection, TableWorld.ended());
            pump();
        }
    }

    private void ended(SimServiceConnection connection, LockException why) {
        present = present == connection ? null : present;
        serviceClient.ended(why, now());
    }

    @Override
    void prepareToClose() {
        // Whoever the service serves has nothing to find out before it leaves.
    }

    @Override
    public String toString() {
        return super.toString() + " connected=" + serviceClient.isConnected();
    }
}
