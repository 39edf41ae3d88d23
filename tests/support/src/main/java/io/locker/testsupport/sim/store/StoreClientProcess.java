package io.locker.testsupport.sim.store;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.protocol.BackendRequest;
import io.locker.protocol.BackendResponse;
import io.locker.protocol.CarriedRecord;
import io.locker.protocol.ClaimUpdate;
import io.locker.protocol.LingerDeadlines;
import io.locker.protocol.LockOperation;
import io.locker.protocol.StoreLockClient;
import io.locker.protocol.TokenFloor;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.testsupport.sim.world.Caller;
import io.locker.testsupport.sim.world.CallerProcess;
import io.locker.testsupport.sim.world.CheckedProperty;
import io.locker.testsupport.sim.world.ClaimListener;
import io.locker.testsupport.sim.world.ClientSession;
import io.locker.testsupport.sim.world.EventScheduler;
import io.locker.testsupport.sim.world.NetworkLink;
import io.locker.testsupport.sim.world.PlantedBug;
import io.locker.testsupport.sim.world.SimProcess;
import io.locker.testsupport.sim.world.Trace;
import io.locker.testsupport.sim.world.Violation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One process: its sessions, its lock clients, and the rules by which a client drives them. It does what threads,
 * timers and connections of a real client do, one event at a time.
 */
final class StoreClientProcess implements CallerProcess {
    private final StoreWorld world;
    private final int number;
    private final SimProcess host;
    private final NetworkLink wire;
    private final SimStoreConnection link;
    private final Trace trace;
    private final List<ClientSession> leases = new ArrayList<>();
    private final Map<LockName, StoreLockClient> lockClients = new LinkedHashMap<>();
    private final LingerDeadlines lingering = new LingerDeadlines();
    private final TokenFloor floor = new TokenFloor(true);
    private final Map<ClaimId, Caller> callers = new LinkedHashMap<>();
    private final List<Withdrawal> withdrawals = new ArrayList<>();
    /** Until when lock clients look at nothing; only as a planted bug. */
    private final Map<LockName, Long> rests = new LinkedHashMap<>();

    private ClaimListener listener = ClaimListener.NOBODY;
    private @Nullable ClientSession current;
    private int sessions;
    private long alarm = Long.MAX_VALUE;
    private boolean closing;
    private boolean gathering;

    private record Withdrawal(LockName name, ClaimId claim, long at) {}

    StoreClientProcess(StoreWorld world, int number, SimProcess host, NetworkLink wire) {
        this.world = world;
        this.number = number;
        this.host = host;
        this.wire = wire;
        link = new SimStoreConnection(world, host, wire, number);
        trace = world.trace();
    }

    @Override
    public int number() {
        return number;
    }

    @Override
    public SimProcess host() {
        return host;
    }

    SimStoreConnection link() {
        return link;
    }

    List<ClientSession> leases() {
        return leases;
    }

    @Override
    public @Nullable ClientSession session() {
        if (current == null && !closing) {
            sessions++;
            current = new ClientSession(
                    world.newSession(SessionIdFormat.session(number, sessions)),
                    host.clock(),
                    world.rules().bugs());
            leases.add(current);
            pump();
        }
        return current != null && current.isAlive() ? current : null;
    }

    @Override
    public void want(LockName name, LockOperation operation, Caller caller) {
        trace.detail("caller wants", caller.number(), operation);
        callers.put(operation.id(), caller);
        if (operation instanceof LockOperation.Withdraw) {
            withdrawals.add(
                    new Withdrawal(name, operation.id(), world.timeline().now()));
        }
        StoreLockClient lockClient = lockClient(name);
        lockClient.want(
                world.rules().has(PlantedBug.NUMBER_GUESSED) ? BuggyStoreRequests.ticket(operation) : operation,
                host.clock().now());
        tell(lockClient);
        pump();
    }

    /**
     * Returns whether the claim is of this process, and another of its claims awaited the lock until the given time or
     * later. One write can add and withdraw that claim, so the store may never show it.
     */
    boolean hadOtherWaiter(LockName name, ClaimId claim, long since) {
        return callers.containsKey(claim)
                && withdrawals.stream()
                        .anyMatch(other ->
                                other.name().equals(name) && !other.claim().equals(claim) && other.at() >= since);
    }

    @Override
    public void submit(LockName name, LockOperation operation) {
        trace.detail("submitter wants", number, operation);
        StoreLockClient lockClient = lockClient(name);
        lockClient.want(operation, host.clock().now());
        tell(lockClient);
        pump();
    }

    @Override
    public void listen(ClaimListener added) {
        listener = added;
    }

    @Override
    public void readWaitingWork(LockName name, Consumer<List<Claim>> found) {
        StoreLockClient lockClient = lockClients.get(name);
        found.accept(lockClient == null ? List.of() : lockClient.waitingWork());
    }

    @Override
    public void inOneStep(Runnable operations) {
        gathering = true;
        operations.run();
        gathering = false;
        pump();
    }

    @Override
    public void hears(ClaimId claim, Caller caller) {
        callers.put(claim, caller);
    }

    @Override
    public List<Caller> callers() {
        return world.callersOf(this);
    }

    private StoreLockClient lockClient(LockName name) {
        rests.remove(name);
        StoreLockClient lockClient = lockClients.get(name);
        if (lockClient == null) {
            lockClient = new StoreLockClient(
                    name,
                    world.scenario().lockSettings(),
                    lingering,
                    floor,
                    host.clock().now());
            lockClients.put(name, lockClient);
        }
        return lockClient;
    }

    /** A wake-up arrived for one of the sessions, with or without a record. */
    void wake(String session, LockName name, @Nullable CarriedRecord carried) {
        if (world.rules().has(PlantedBug.ORPHAN_KEPT) && !lockClients.containsKey(name)) {
            return;
        }
        for (ClientSession lease : leases) {
            if (lease.id().equals(session) && lease.isAlive()) {
                StoreLockClient woken = lockClient(name);
                CarriedRecordCheck.around(woken, world.store(), () -> wake(woken, session, carried));
                tell(woken);
                pump();
                return;
            }
        }
    }

    private void wake(StoreLockClient lockClient, String session, @Nullable CarriedRecord carried) {
        long now = host.clock().now();
        if (carried == null) {
            lockClient.wake(session, now);
        } else if (world.rules().has(PlantedBug.LATE_WAKE_UP_BELIEVED) && lockClient.due(now) - now > 0) {
            lockClient.wake(session, now);
            if (lockClient.next(now) != null) {
                lockClient.answer(new BackendResponse.CurrentRecord(carried.record()), now);
            }
        } else if (lockClient.wake(session, carried, now)) {
            trace.note(
                    "process takes a carried record", number, carried.record().revision());
        }
    }

    /** The connection on which wake-ups come was made anew. */
    void gap() {
        ClientSession lease = current;
        if (lease != null && lease.isAlive()) {
            lockClients
                    .values()
                    .forEach(lockClient ->
                            lockClient.wake(lease.id(), host.clock().now()));
            pump();
        }
    }

    /**
     * Cleans up at locks at which the dead may have left something. Own claims are swept only where the store loses
     * data: elsewhere the protocol alone must leave none.
     */
    void sweep(List<LockName> names) {
        endForgottenClaims(names);
        names.forEach(name -> lockClient(name).removeDeadClaims(host.clock().now()));
        pump();
    }

    /** Ends the own claims that a store has brought back by losing their releases. */
    void endForgottenClaims(List<LockName> names) {
        ClientSession own = current;
        if (own != null && world.rules().loses()) {
            names.forEach(name -> wake(own.id(), name, null));
            pump();
        }
    }

    /** Does whatever is to be done now, and sets the alarm for what is to be done later. */
    private void pump() {
        if (gathering) {
            return;
        }
        pumpSessions();
        for (StoreLockClient lockClient : List.copyOf(lockClients.values())) {
            pumpLockClient(lockClient);
        }
        setAlarm();
    }

    private void pumpSessions() {
        for (ClientSession lease : List.copyOf(leases)) {
            BackendRequest request = lease.next();
            if (request != null) {
                trace.detail("process asks", number, request);
                link.ask(request, response -> answered(lease, response), lease::lateAnswer);
            }
            if (lease.tellsLoss()) {
                ended(lease);
            }
            if (lease.isEnded()) {
                leases.remove(lease);
                current = current == lease ? null : current;
            }
        }
    }

    private void answered(ClientSession lease, BackendResponse response) {
        trace.detail("process sees", number, response);
        lease.answer(response);
        pump();
    }

    private void ended(ClientSession lease) {
        trace.note("session lost", number, lease.id());
        current = current == lease ? null : current;
        for (Caller caller : callers()) {
            caller.sessionLost(lease);
        }
        callers.values().removeIf(caller -> caller.state() == Caller.State.IDLE);
        listener.sessionLost(lease);
        for (StoreLockClient lockClient : lockClients.values()) {
            lockClient.sessionEnded(lease.id(), ended());
            tell(lockClient);
        }
    }

    /** Asks a lock client only when it is due, as a client does once its callers have what they want. */
    private void pumpLockClient(StoreLockClient lockClient) {
        long now = host.clock().now();
        BackendRequest request = due(lockClient, now) - now > 0 ? null : lockClient.next(now);
        tell(lockClient);
        if (request != null) {
            trace.detail("process asks", number, request);
            link.ask(
                    world.rules().has(PlantedBug.MODE_LOST) ? BuggyStoreRequests.ask(request) : request,
                    response -> answered(lockClient, response),
                    late -> {});
        } else if (!lockClient.hasWork(now) && !lockClient.hasRecordWorthKeeping(now)) {
            lockClients.remove(lockClient.name());
        }
    }

    private void answered(StoreLockClient lockClient, BackendResponse response) {
        trace.detail("process sees", number, response);
        long now = host.clock().now();
        lockClient.answer(response, now);
        boolean released = tell(lockClient);
        if (released && world.rules().has(PlantedBug.REST_LEFT_TO_OTHERS)) {
            rests.put(
                    lockClient.name(),
                    now + world.scenario().lockSettings().pace().holding());
        }
        pump();
    }

    private long due(StoreLockClient lockClient, long now) {
        return Math.max(lockClient.due(now), rests.getOrDefault(lockClient.name(), Long.MIN_VALUE));
    }

    /** Hands on the updates, and says whether a hold was released. */
    private boolean tell(StoreLockClient lockClient) {
        boolean released = false;
        for (ClaimUpdate update : lockClient.updates()) {
            released |= update instanceof ClaimUpdate.Released;
            trace.note("update", number, update.id().toString());
            trace.detail("update", number, update instanceof ClaimUpdate.Granted granted ? granted.grant() : update);
            Caller caller = callers.get(update.id());
            if (caller != null && caller.hear(update)) {
                callers.remove(update.id());
            }
            listener.hear(update);
        }
        return released;
    }

    private void setAlarm() {
        long now = host.clock().now();
        long due = now + EventScheduler.SECOND * 3600;
        for (ClientSession lease : leases) {
            due = Math.min(due, lease.due());
        }
        for (StoreLockClient lockClient : lockClients.values()) {
            long time = due(lockClient, now);
            if (time - now <= 0) {
                throw new Violation(
                        CheckedProperty.MACHINE,
                        "A lock client is due, but has produced no request. name=" + lockClient.name() + " process="
                                + number);
            }
            due = Math.min(due, time);
        }
        if (due < alarm || alarm <= now) {
            long set = due;
            alarm = due;
            host.atLocal(due, () -> {
                if (alarm == set) {
                    alarm = Long.MAX_VALUE;
                    pump();
                }
            });
        }
    }

    /** Cuts the network, one way or both, or mends it. */
    void cut(boolean out, boolean in) {
        wire.cut(out, in);
    }

    /** From now on every message is late. */
    void slow() {
        wire.weather(world.scenario().conduct().weather().slow());
    }

    /** The network is as it was before it became slow. */
    void recover() {
        wire.weather(world.scenario().conduct().weather());
    }

    /** From now on the network is fair. */
    void heal() {
        wire.weather(world.scenario().conduct().weather().fair());
        link.fare(world.scenario().fare().fair());
    }

    @Override
    public long delay() {
        return wire.fate(true);
    }

    /** Ends all sessions as their owner wants. */
    void close() {
        closing = true;
        leases.forEach(ClientSession::close);
        pump();
    }

    /** Whether nothing is left in this process. */
    boolean isEmpty() {
        return leases.isEmpty() && lockClients.isEmpty() && callers.isEmpty();
    }

    @Override
    public String toString() {
        return "process " + number + " leases=" + leases.size() + " lockClients=" + lockClients.keySet() + " awaited="
                + callers.keySet();
    }

    private static LockException ended() {
        return new BackendUnavailableException("The simulated session ended while waiting.", null);
    }
}
