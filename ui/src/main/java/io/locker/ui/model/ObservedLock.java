package io.locker.ui.model;

import io.locker.api.FencingToken;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.election.LeaderAttachment;
import io.locker.jobs.history.JobHistory;
import io.locker.jobs.history.JobRecordKind;
import io.locker.jobs.scheduling.JobOwnership;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A lock as it was last read, with wait times derived from earlier reads.
 *
 * @param limit the number of permits of a semaphore, or 0
 * @param value the attached value, or null
 * @param readAt when it was read, on the monitor's clock
 */
public record ObservedLock(
        LockName name, Claims claims, int limit, @Nullable Value value, long readAt) {

    /** How long a cycle of waits, or the lack of a leader, must be observed before it is reported. */
    public static final Duration PERSISTENCE = Duration.ofSeconds(5);

    /** The kind of a lock, inferred from its name and its claims. */
    public enum Kind {
        LOCK,
        SEMAPHORE,
        ELECTION,
        SHARD,
        MEMBERS
    }

    /** The holders, the waiters in queue order, and for an election without a live leader, since when it has none. */
    public record Claims(
            Kind kind,
            List<Holder> holders,
            List<Waiter> waiters,
            @Nullable Since leaderless) {
        static final Claims NONE = new Claims(Kind.LOCK, List.of(), List.of(), null);
    }

    /** A grant. It is released if only its minimum hold time keeps it, and kept if its client may not be using it. */
    public record Holder(Claimant who, FencingToken token, Since since, boolean released, boolean kept) {}

    /** A waiting claim. All reads since {@code stalledSince} found its program waiting behind the same grants. */
    public record Waiter(Claimant who, Since since, long stalledSince) {}

    /** The first part of an attached value, and its decoded form if an election or {@code locker run} attached it. */
    public record Value(
            String text,
            boolean truncated,
            Since since,
            @Nullable LeaderAttachment leader,
            @Nullable JobHistory job) {}

    /** Returns what the lock is used for. */
    public Kind kind() {
        return claims.kind();
    }

    /** Returns the holders. */
    public List<Holder> holders() {
        return claims.holders();
    }

    /** Returns the holders that a waiter with the given mode waits for. */
    Stream<Holder> holdersAgainst(LockMode mode) {
        return holders().stream()
                .filter(holder -> limit > 0 || holder.who().share().mode().conflictsWith(mode));
    }

    /** Returns the name of the client that holds the lock with a token. */
    Optional<String> clientWith(FencingToken token) {
        return holders().stream()
                .filter(holder -> holder.token().equals(token))
                .map(holder -> holder.who().client().name())
                .findFirst();
    }

    /** Returns whether a {@linkplain Claimant.Client#program() program} holds the lock. */
    public boolean isHeldBy(String program) {
        return holders().stream()
                .anyMatch(holder ->
                        !holder.released() && holder.who().client().program().equals(program));
    }

    /** Returns whether a {@linkplain Claimant.Client#program() program} is in the queue. */
    public boolean isAwaitedBy(String program) {
        return waiters().stream()
                .anyMatch(waiter -> waiter.who().client().program().equals(program));
    }

    /** Returns the waiters in queue order. */
    public List<Waiter> waiters() {
        return claims.waiters();
    }

    /** Returns the holders, then the waiters. */
    public Stream<Claimant> claimants() {
        return Stream.concat(
                holders().stream().map(Holder::who), waiters().stream().map(Waiter::who));
    }

    /** Returns the blocked waiters. Dead waiters do not count, and candidates and shard members wait by design. */
    public List<Waiter> blocked() {
        if (waiters().isEmpty() || kind() == Kind.SHARD || kind() == Kind.MEMBERS) {
            return List.of();
        }
        return waiters().stream()
                .filter(waiter -> !waiter.who().isDead())
                .filter(waiter ->
                        kind() != Kind.ELECTION || waiter.who().share().mode() != LockMode.UPDATE)
                .toList();
    }

    /** Returns whether a state that began at the given time had lasted for {@link #PERSISTENCE} at the last read. */
    boolean hasPersisted(long since) {
        return readAt - since >= PERSISTENCE.toNanos();
    }

    /** Returns the leader of an election, which may be dead. A candidate that a transfer passes by does not lead. */
    public Optional<Holder> leader() {
        return holders().stream()
                .filter(holder -> !holder.released() && holder.who().share().mode() == LockMode.UPDATE)
                .filter(holder ->
                        successor().map(holder.who().purpose()::equals).orElse(true))
                .findFirst();
    }

    /** Returns what the leader of an election publishes. A former leader leaves its value behind. */
    public Optional<String> published() {
        return Optional.ofNullable(value)
                .map(Value::leader)
                .filter(note -> note.kind() == LeaderAttachment.Kind.VALUE)
                .filter(note -> leader().map(Holder::token).equals(Optional.of(note.token())))
                .map(LeaderAttachment::text);
    }

    /** Returns the candidate to which the last leader of an election has transferred the leadership. */
    public Optional<String> successor() {
        return Optional.ofNullable(value)
                .map(Value::leader)
                .filter(note -> note.kind() == LeaderAttachment.Kind.NEXT)
                .map(LeaderAttachment::text);
    }

    /**
     * Returns since when an election has had no live leader. Empty during an ordinary change of leader, which is brief
     * and has a live candidate.
     */
    public Optional<Since> leaderless() {
        return Optional.ofNullable(claims.leaderless())
                .filter(since -> hasPersisted(since.nanos())
                        || (deadHolders() > 0 && claimants().allMatch(Claimant::isDead)));
    }

    /** Returns whether a waiter is {@linkplain #blocked() blocked}. */
    public boolean isContended() {
        return !blocked().isEmpty();
    }

    /** Returns the start of the longest wait among the {@linkplain #blocked() blocked} waiters. */
    public Optional<Since> longestWait() {
        return blocked().stream().map(Waiter::since).min(Comparator.naturalOrder());
    }

    /** Returns the number of holders whose sessions have ended. */
    public int deadHolders() {
        int dead = 0;
        for (Holder holder : holders()) {
            dead += holder.who().isDead() ? 1 : 0;
        }
        return dead;
    }

    /** Returns the history that this lock stores, with the ages as of {@link #readAt}. */
    public Optional<JobHistory> job() {
        return Optional.ofNullable(value).map(Value::job);
    }

    /**
     * Returns whether this lock serves only the bookkeeping of a job, which listings omit. A history is not such a
     * lock, because it stands for its job. A lock without a record is known by the purposes of its claims, so one that
     * has no claims counts as internal too, unless it is remembered as an election.
     */
    boolean isInternal() {
        if (name.value().indexOf('~') < 0 || kind() == Kind.ELECTION) {
            return false;
        }
        if (value == null) {
            return claimants()
                    .map(Claimant::purpose)
                    .allMatch(purpose ->
                            JobRecordKind.isAnyWrittenBy(name, purpose) || JobOwnership.isClaimedBy(name, purpose));
        }
        return JobRecordKind.TICKS.matches(name, value.text())
                || JobRecordKind.INTERVAL.matches(name, value.text())
                || (value.job() == null && JobRecordKind.SCHEDULE.matches(name, value.text()));
    }

    boolean isIdle() {
        return holders().isEmpty() && waiters().isEmpty() && value == null && kind() != Kind.ELECTION;
    }
}
