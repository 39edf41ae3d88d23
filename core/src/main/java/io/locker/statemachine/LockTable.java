package io.locker.statemachine;

import io.locker.api.LockName;
import io.locker.statemachine.Command.RequestId;
import io.locker.statemachine.OpenSessions.Session;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A table of locks and of the sessions that own claims on them. Every replica of a log keeps one.
 *
 * <p>Deterministic: the same commands in the same order with the same times give the same table, the same replies, the
 * same events and the same tokens on every machine. Time comes from the log and never decreases. A lock that is idle
 * takes no space.
 *
 * <p>This class is not thread-safe; the thread that applies the log owns it. A {@link TableSnapshot} contains the whole
 * state, so a restored table behaves like the original.
 */
public final class LockTable {
    /** The maximum value to which the token counter may be raised; as many values remain for grants. */
    public static final long MAX_TOKEN_COUNTER = 1L << 52;

    final ActiveLocks locks;
    final OpenSessions sessions = new OpenSessions();
    final WaitGraph waits;
    private final StateMachineLimits limits;
    private long time;
    private long term;

    /** The reply to the sender of a command, and the events to report to sessions, in order. */
    public record CommandResult(Reply reply, List<Event> events) {}

    /**
     * A snapshot of a session.
     *
     * @param holder the name of the client, for display
     * @param lease how long it lives without a heartbeat, in microseconds
     * @param beat the number of its heartbeats
     * @param lastBeat the time of its last heartbeat, in microseconds of the table's time
     */
    public record SessionView(String session, String holder, long lease, long beat, long lastBeat, int claims) {}

    /**
     * Creates an empty table.
     *
     * @param createdAt when its log was created, in microseconds: tokens begin above those of any earlier log
     * @param limits the limits of the table; equal on all replicas
     * @throws IllegalArgumentException if the time is negative or more than 2<sup>52</sup>
     */
    public LockTable(long createdAt, StateMachineLimits limits) {
        if (createdAt < 0 || createdAt > MAX_TOKEN_COUNTER) {
            throw new IllegalArgumentException(
                    "createdAt must be between 0 and 2^52 microseconds. createdAt=" + createdAt);
        }
        locks = new ActiveLocks(createdAt);
        waits = new WaitGraph(locks, limits.table().searchSteps());
        this.limits = limits;
        time = createdAt;
    }

    /** Restores the state from a snapshot. */
    void restore(long atTime, long atTerm) {
        time = atTime;
        term = atTerm;
    }

    /** Applies one command at the time of its log entry. A time before that of an earlier entry counts as that time. */
    public CommandResult apply(long timeMicros, Command command) {
        time = Math.max(time, timeMicros);
        OperationContext context = new OperationContext(time, limits, locks, false);
        if (command instanceof Command.RaiseTokens raise && raise.micros() <= MAX_TOKEN_COUNTER) {
            // First, because grants that become due in this same entry also need tokens above the lost ones.
            locks.raiseTokens(raise.micros());
        }
        locks.advance(context);
        Reply reply = new CommandExecutor(this, context).execute(command);
        return new CommandResult(reply, context.events());
    }

    /** Returns the time of the latest entry, in microseconds. */
    public long time() {
        return time;
    }

    /** Returns the term of the present leader, which is the greatest so far; 0 before the first. */
    public long term() {
        return term;
    }

    /** Returns the counter of grants, from which the latest token was derived. */
    public long grants() {
        return locks.counter();
    }

    /** Returns a live view of a lock; empty if it is idle. */
    public Optional<LockView> lock(LockName name) {
        return Optional.ofNullable(locks.get(name));
    }

    /** Returns live views of the locks that are not idle. */
    public Collection<? extends LockView> locks() {
        return locks.all();
    }

    /**
     * Lists, in order, at most {@code limit} names of locks that are not idle, have the prefix and are greater than
     * {@code after}. Takes time proportional to the length of the result.
     */
    public List<LockName> names(String prefix, String after, int limit) {
        return locks.names(prefix, after, limit);
    }

    public int openSessions() {
        return sessions.size();
    }

    /** Returns the earliest time in microseconds at which a change is due; 0 if none is scheduled. */
    public long nextChange() {
        return locks.nextChange();
    }

    /** Returns a snapshot of a session; empty if it is not open. */
    public Optional<SessionView> session(String id) {
        return Optional.ofNullable(sessions.get(id)).map(Session::view);
    }

    /** Returns whether a claim holds or awaits a lock, or has an unread note. */
    public boolean has(ClaimId claim) {
        Session session = sessions.get(claim.session());
        return session != null && !session.locksOf(claim).isEmpty();
    }

    /** Returns whether a request was already applied, so that its original reply would be repeated. */
    public boolean remembers(RequestId request) {
        Session session = sessions.get(request.session());
        return session != null && session.remembers(request.number());
    }

    /**
     * Returns whether a release, as the next command, would certainly be answered with {@link Reply#RELEASED} and
     * affect no other claim.
     */
    public boolean isUncontended(Command.Release release) {
        Session session = sessions.get(release.request().session());
        if (session == null
                || release.atLeast() != 0
                || !release.claim().session().equals(session.id)
                || !session.wouldApply(release.request(), limits)) {
            return false;
        }
        List<LockName> names = session.locksOf(release.claim());
        return names.size() == 1
                && lock(names.getFirst())
                        .filter(lock -> lock.grant(release.claim()).isPresent())
                        .filter(lock -> lock.waiting() == 0 && lock.upgrading().isEmpty())
                        .isPresent();
    }

    /** Returns snapshots of the open sessions, in the order in which they were opened. */
    public List<SessionView> sessions() {
        return sessions.all().stream().map(Session::view).toList();
    }

    /** Returns each claim of a session with its locks, in order; empty if there is no such session. */
    public SortedMap<ClaimId, List<LockName>> claims(String session) {
        return sessions.claims(session);
    }

    /** Returns a hash that is equal for equal tables in every process, and almost certainly differs otherwise. */
    public long digest() {
        return TableSnapshot.digest(this);
    }

    StateMachineLimits limits() {
        return limits;
    }

    void beginTerm(long next) {
        term = next;
    }
}
