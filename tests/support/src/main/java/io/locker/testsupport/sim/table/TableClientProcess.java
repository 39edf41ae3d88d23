package io.locker.testsupport.sim.table;

import io.locker.api.LockName;
import io.locker.protocol.BackendRequest;
import io.locker.protocol.BackendResponse;
import io.locker.protocol.ClaimUpdate;
import io.locker.protocol.LockOperation;
import io.locker.spi.StoreSessions.NewSession;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.ClaimOrigin;
import io.locker.testsupport.sim.world.Caller;
import io.locker.testsupport.sim.world.CallerProcess;
import io.locker.testsupport.sim.world.ClaimListener;
import io.locker.testsupport.sim.world.ClientSession;
import io.locker.testsupport.sim.world.NetworkLink;
import io.locker.testsupport.sim.world.SeededRandom;
import io.locker.testsupport.sim.world.SimProcess;
import io.locker.testsupport.sim.world.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One process of a world with one table: its machine, its sessions, and its callers. */
abstract class TableClientProcess implements CallerProcess {
    final SeededRandom dice;
    final Trace trace;
    private final TableWorld world;
    private final int number;
    private final SimProcess host;
    private final NetworkLink link;
    private final List<ClientSession> leases = new ArrayList<>();
    private final Map<Long, ClientSession> questions = new LinkedHashMap<>();
    private final Map<ClaimId, Caller> callers = new LinkedHashMap<>();
    private ClaimListener listener = ClaimListener.NOBODY;
    private @Nullable ClientSession current;
    private int opened;
    private long alarm = Long.MAX_VALUE;
    private boolean closing;

    TableClientProcess(TableWorld world, int number, SimProcess host, NetworkLink link) {
        this.world = world;
        this.number = number;
        this.host = host;
        this.link = link;
        dice = world.dice().split();
        trace = world.trace();
    }

    /** Hands an operation to the machine. */
    abstract void hand(LockName name, LockOperation operation);

    /** Hands a question of a session to the machine, and returns its ticket. */
    abstract long put(BackendRequest request);

    /** Nobody waits for the answer any more; says whether it may have been carried out. */
    abstract boolean abandon(long ticket);

    /** Ends the claims of a session in the machine. */
    abstract void end(String session);

    abstract List<ClaimUpdate> updates();

    /** Hands the machine's answers to {@link #answered}. */
    abstract void handOnAnswers();

    /** When the machine has something to do. */
    abstract long machineDue();

    /** Does what the machine says is to be done now. */
    abstract void act();

    /** Before the sessions are closed. */
    abstract void prepareToClose();

    @Override
    public final int number() {
        return number;
    }

    @Override
    public final SimProcess host() {
        return host;
    }

    final NetworkLink link() {
        return link;
    }

    final List<ClientSession> leases() {
        return leases;
    }

    final long now() {
        return host.clock().now();
    }

    @Override
    public final @Nullable ClientSession session() {
        if (current == null && !closing) {
            opened++;
            Duration length = Duration.ofNanos(world.scenario().times().lease());
            NewSession session = new NewSession("c" + number + "s" + opened, length, "");
            current = new ClientSession(session, host.clock(), world.scenario().bugs());
            leases.add(current);
            pump();
        }
        ClientSession present = current;
        return present != null && present.isAlive() ? present : null;
    }

    @Override
    public final void want(LockName name, LockOperation operation, Caller caller) {
        trace.detail("caller wants", caller.number(), operation);
        if (!(operation instanceof LockOperation.BreakHolds)) {
            callers.put(operation.id(), caller);
        }
        hand(name, asSent(operation));
        pump();
    }

    @Override
    public final void submit(LockName name, LockOperation operation) {
        trace.detail("submitter wants", number, operation);
        hand(name, operation);
        pump();
    }

    @Override
    public final void listen(ClaimListener added) {
        listener = added;
    }

    @Override
    public final long delay() {
        return link.fate(true);
    }

    /** Who may hold one lock while he waits for another says who he is; the others wait in line. */
    private LockOperation asSent(LockOperation operation) {
        if (!(operation instanceof LockOperation.Acquire acquire)
                || world.habits().nested() > 0
                || acquire.claim().origin().isKept()) {
            return operation;
        }
        Claim claim = acquire.claim();
        return new LockOperation.Acquire(
                new Claim(claim.id(), claim.demand(), ClaimOrigin.NONE, "", claim.together()), acquire.waitMode());
    }

    @Override
    public final void hears(ClaimId claim, Caller caller) {
        callers.put(claim, caller);
    }

    @Override
    public final List<Caller> callers() {
        return world.callersOf(this);
    }

    /** Does whatever is to be done now, and sets the alarm for what is to be done later. */
    final void pump() {
        keepSessions();
        tell();
        act();
        tell();
        keepSessions(); // an answer may have said that one is over
        setAlarm();
    }

    private void keepSessions() {
        for (ClientSession lease : List.copyOf(leases)) {
            BackendRequest request = lease.next();
            if (request != null) {
                ask(lease, request);
            }
            if (lease.tellsLoss()) {
                trace.note("session lost", number, lease.id());
                current = current == lease ? null : current;
                callers().forEach(caller -> caller.sessionLost(lease));
                listener.sessionLost(lease);
                end(lease.id());
                tell();
                callers.values().removeIf(caller -> caller.state() == Caller.State.IDLE);
            }
            if (lease.isEnded()) {
                leases.remove(lease);
                current = current == lease ? null : current;
            }
        }
    }

    private void ask(ClientSession lease, BackendRequest request) {
        long ticket = put(request);
        questions.put(ticket, lease);
        host.after(world.scenario().times().timeout(), () -> {
            if (questions.remove(ticket) != null) {
                lease.answer(abandon(ticket) ? TableWorld.UNKNOWN : TableWorld.UNAVAILABLE);
                pump();
            }
        });
    }

    private void tell() {
        for (ClaimUpdate update : updates()) {
            trace.note("update", number, update.id().toString());
            trace.detail("update", number, update instanceof ClaimUpdate.Granted granted ? granted.grant() : update);
            Caller caller = callers.get(update.id());
            if (caller != null && caller.hear(update)) {
                callers.remove(update.id());
            }
            listener.hear(update);
        }
        handOnAnswers();
    }

    /** Takes the answer to a question of a session. */
    final void answered(long ticket, BackendResponse response) {
        ClientSession lease = questions.remove(ticket);
        if (lease != null) {
            lease.answer(response);
        }
    }

    private void setAlarm() {
        long now = now();
        long due = machineDue();
        for (ClientSession lease : leases) {
            due = Math.min(due, lease.due());
        }
        if (due < now + Long.MAX_VALUE / 8 && (due < alarm || alarm <= now)) {
            long set = due;
            alarm = due;
            host.atLocal(Math.max(due, now + 1), () -> {
                if (alarm == set) {
                    alarm = Long.MAX_VALUE;
                    pump();
                }
            });
        }
    }

    /** The network of this process is cut, or mended. */
    void cut(boolean out, boolean in) {
        link.cut(out, in);
    }

    /** Ends all sessions as their owner wants. */
    final void close() {
        closing = true;
        prepareToClose();
        leases.forEach(ClientSession::close);
        pump();
    }

    /** Whether nothing is left in this process. */
    final boolean isEmpty() {
        return leases.isEmpty() && callers.isEmpty();
    }

    @Override
    public String toString() {
        return "process " + number + " sessions=" + leases.size() + " awaited=" + callers.keySet() + " due="
                + (machineDue() - now());
    }
}
