package io.locker.statemachine;

import io.locker.api.LockName;
import io.locker.statemachine.Command.RequestId;
import io.locker.statemachine.OpenSessions.Session;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Many locks and the sessions that own claims on them, as every replica of a log keeps them.
 *
 * <p>Deterministic: the same commands in the same order with the same times give the same table, the same replies, the
 * same events and the same tokens on every machine. Time is what the log says and never goes back. A lock that is idle
 * takes no space.
 *
 * <p>Not safe for use by several threads; whoever applies the log owns it. A snapshot of a table
 * ({@link TableSnapshot}) holds all of it: restored elsewhere it goes on as the original does.
 */
public final class LockTable {
    /** The greatest number that a counter of tokens may be set to; as many are left for grants. */
    public static final long MAX_TOKEN_COUNTER = 1L << 52;

    final ActiveLocks locks;
    final OpenSessions sessions = new OpenSessions();
    final WaitGraph waits;
    private final StateMachineLimits limits;
    private long time;
    private long term;

    /**
     * What applying a command gave.
     *
     * @param reply the answer to whoever sent the command
     * @param events what has to be told to sessions, in order
     */
    public record CommandResult(Reply reply, List<Event> events) {}

    /**
     * What can be seen of a session.
     *
     * @param session the id of the session
     * @param holder who it is, for people
     * @param lease how long it lives without a sign of life, in microseconds
     * @param beat how many signs of life it has given
     * @param lastBeat when it gave the last, in microseconds of the table's time
     * @param claims how many claims it has
     */
    public record SessionView(String session, String holder, long lease, long beat, long lastBeat, int claims) {}

    /**
     * Makes an empty table.
     *
     * @param createdAt when its log was created, in microseconds: tokens begin above those of a log before it
     * @param limits how much the table may take; equal on all replicas
     * @throws IllegalArgumentException if the time is negative or more than 2<sup>52</sup>
     */
    public LockTable(long createdAt, StateMachineLimits limits) {
        if (createdAt < 0 || createdAt > MAX_TOKEN_COUNTER) {
            throw new IllegalArgumentException("A log is created at a time in microseconds. createdAt=" + createdAt);
        }
        locks = new ActiveLocks(createdAt);
        waits = new WaitGraph(locks, limits.table().searchSteps());
        this.limits = limits;
        time = createdAt;
    }

    /** Sets what a snapshot says. */
    void restore(long atTime, long atTerm) {
        time = atTime;
        term = atTerm;
    }

    /**
     * Applies one command.
     *
     * @param timeMicros the time of the log entry in microseconds; a time before that of an earlier entry counts as
     *     that time
     * @param command the command
     * @return the reply and the events
     */
    public CommandResult apply(long timeMicros, Command command) {
        time = Math.max(time, timeMicros);
        OperationContext context = new OperationContext(time, limits, locks);
        if (command instanceof Command.RaiseTokens raise && raise.micros() <= MAX_TOKEN_COUNTER) {
            // Before anything falls due: what the same entry grants must have tokens above those that were lost, too.
            locks.raiseTokens(raise.micros());
        }
        locks.advance(context);
        Reply reply = command.dispatch(new CommandExecutor(this, context));
        return new CommandResult(reply, context.events());
    }

    /**
     * Returns the time of the latest entry.
     *
     * @return microseconds
     */
    public long time() {
        return time;
    }

    /**
     * Returns the term of the present leader.
     *
     * @return the greatest number of a term so far; 0 before the first
     */
    public long term() {
        return term;
    }

    /**
     * Returns the number from which the latest token was made.
     *
     * @return the counter of grants
     */
    public long grants() {
        return locks.counter();
    }

    /**
     * Returns one lock.
     *
     * @param name the name of the lock
     * @return the lock as it is and changes; empty if it is idle
     */
    public Optional<LockView> lock(LockName name) {
        return Optional.ofNullable(locks.get(name));
    }

    /**
     * Returns the locks that are not idle.
     *
     * @return the locks as they are and change
     */
    public Collection<? extends LockView> locks() {
        return locks.all();
    }

    /**
     * Lists locks that are not idle, by name. Takes as long as the list is.
     *
     * @param prefix what their names begin with
     * @param after only greater names
     * @param limit how many at most
     * @return the names in order
     */
    public List<LockName> names(String prefix, String after, int limit) {
        return locks.names(prefix, after, limit);
    }

    /**
     * Returns how many sessions are open.
     *
     * @return the number
     */
    public int openSessions() {
        return sessions.size();
    }

    /**
     * Returns when time alone will change something.
     *
     * @return the earliest time in microseconds at which an entry will find something due; 0: never
     */
    public long nextChange() {
        return locks.nextChange();
    }

    /**
     * Returns one session.
     *
     * @param id the session
     * @return what can be seen of it; empty if it is not open
     */
    public Optional<SessionView> session(String id) {
        return Optional.ofNullable(sessions.get(id)).map(Session::view);
    }

    /**
     * Says whether a request was applied and is answered as it was then.
     *
     * @param request the request
     * @return whether its reply is remembered
     */
    public boolean remembers(RequestId request) {
        Session session = sessions.get(request.session());
        return session != null && session.remembers(request.number());
    }

    /**
     * Says whether a release, as the next command, would be answered with {@link Reply#RELEASED} and concern nobody
     * else.
     *
     * @param release the command
     * @return false if in doubt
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
                && lock(names.get(0))
                        .filter(lock -> lock.grant(release.claim()).isPresent())
                        .filter(lock -> lock.waiting() == 0 && lock.upgrading().isEmpty())
                        .isPresent();
    }

    /**
     * Returns the open sessions.
     *
     * @return what can be seen of them, in the order in which they were opened
     */
    public List<SessionView> sessions() {
        return sessions.all().stream().map(Session::view).toList();
    }

    /**
     * Returns the claims of a session.
     *
     * @param session the session
     * @return each claim with its locks, in order; empty if there is no such session
     */
    public SortedMap<ClaimId, List<LockName>> claims(String session) {
        return sessions.claims(session);
    }

    /**
     * Returns a number that is equal on replicas whose tables are equal, and most likely not on others. Looks at
     * everything in the table.
     *
     * @return the digest, the same in every process
     */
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
