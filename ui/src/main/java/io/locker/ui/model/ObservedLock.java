package io.locker.ui.model;

import io.locker.api.FencingToken;
import io.locker.api.LockName;
import io.locker.election.LeaderAttachment;
import io.locker.ui.jobs.JobHistory;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A lock as it was last read, with wait times derived from earlier reads.
 *
 * @param name the name of the lock
 * @param claims its holders and waiters
 * @param limit the number of permits of a semaphore, or 0
 * @param value the attached value, or null
 * @param readAt when it was read, on the monitor's clock
 */
public record ObservedLock(
        LockName name, Claims claims, int limit, @Nullable Value value, long readAt) {

    /** The kind of a lock, inferred from its name and its claims. */
    public enum Kind {
        LOCK,
        SEMAPHORE,
        ELECTION,
        SHARD,
        MEMBERS
    }

    /** The holders, and the waiters in queue order. */
    public record Claims(Kind kind, List<Holder> holders, List<Waiter> waiters) {}

    /** A grant. It is released if only its minimum hold time keeps it, and kept if its client may not be using it. */
    public record Holder(Claimant who, FencingToken token, Since since, boolean released, boolean kept) {}

    /** A waiting claim. It is stalled if the previous read found it behind the same grants. */
    public record Waiter(Claimant who, Since since, boolean stalled) {}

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
        return waiters().isEmpty() || (kind() != Kind.LOCK && kind() != Kind.SEMAPHORE)
                ? List.of()
                : waiters().stream().filter(waiter -> !waiter.who().isDead()).toList();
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

    boolean isIdle() {
        return holders().isEmpty() && waiters().isEmpty() && value == null;
    }
}
