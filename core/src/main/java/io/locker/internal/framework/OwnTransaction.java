package io.locker.internal.framework;

import io.locker.api.CommittedDespiteLossException;
import io.locker.api.Hold;
import io.locker.api.LockLostException;
import io.locker.api.Loss;
import io.locker.internal.failure.Causes;
import io.locker.internal.work.WatchedHold;
import io.locker.internal.work.WorkRunner.Verdict;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The transaction that one call of an annotated method begins for itself, if any. It sees to it that a caller who gets
 * a {@link LockLostException} can rely on the rollback, and repeat the call.
 *
 * <p>The attempts of a retry that share a hold also share an instance, which remembers the commit of any of them. The
 * steps of a transaction may come from different threads, one after the other.
 */
public final class OwnTransaction {
    private enum Phase {
        WORKING,
        COMMITTING,
        COMMITTED
    }

    private record Commit(Verdict holds, boolean guarded) {}

    private volatile Phase phase = Phase.WORKING;
    private volatile @Nullable Commit commit;

    /** Notes that work follows which no earlier commit covers: a new attempt, a future or a publisher. */
    public void workFollows() {
        phase = Phase.WORKING;
    }

    /** Notes that the commit begins, or throws a {@link LockLostException}, which must cause a rollback. */
    public void beforeCommit(List<Hold> holds) {
        // In this order, either the check sees a loss, or whoever would cancel the work for it sees the phase.
        phase = Phase.COMMITTING;
        for (Hold hold : holds) {
            Loss loss = WatchedHold.lossOf(hold);
            if (loss != null) {
                phase = Phase.WORKING;
                throw new LockLostException(loss, null, null);
            }
        }
    }

    /** Notes the commit; call it before any callback of the application. */
    public void afterCommit(List<Hold> holds, boolean guarded) {
        commit = new Commit(Verdict.atEndOfWork(holds), guarded);
        phase = Phase.COMMITTED;
    }

    /** Returns whether the work is over and its commit has begun. A cancellation would then only hide the outcome. */
    public boolean hasBegunToCommit() {
        return phase != Phase.WORKING;
    }

    /** Returns what the call throws, given the state of its holds at its end. Call it after their release. */
    public Optional<Throwable> failureOf(Verdict atEnd, @Nullable Object result, @Nullable Throwable failure) {
        Optional<Throwable> withoutCommit = atEnd.failureOf(result, failure);
        Commit saved = commit;
        if (saved == null) {
            // A commit that has failed may have taken effect all the same, as when the connection breaks.
            boolean isInDoubt = phase == Phase.COMMITTING && lossIn(failure).isEmpty();
            return isInDoubt ? Optional.ofNullable(failure) : withoutCommit;
        }
        if (failure instanceof CommittedDespiteLossException || failure instanceof Error) {
            return Optional.of(failure);
        }
        Optional<Loss> thrown = lossIn(failure);
        if (failure != null && thrown.isPresent()) {
            Throwable committed = new CommittedDespiteLossException(thrown.get(), result, null);
            committed.addSuppressed(failure);
            return Optional.of(committed);
        }
        Optional<Loss> hit =
                phase != Phase.COMMITTED ? atEnd.loss() : saved.holds.loss().filter(_ -> !saved.guarded);
        return hit.<Throwable>map(loss -> new CommittedDespiteLossException(loss, result, failure))
                .or(() -> Optional.ofNullable(failure));
    }

    private static Optional<Loss> lossIn(@Nullable Throwable failure) {
        return Causes.of(failure)
                .filter(LockLostException.class::isInstance)
                .map(lost -> ((LockLostException) lost).loss())
                .findFirst();
    }
}
