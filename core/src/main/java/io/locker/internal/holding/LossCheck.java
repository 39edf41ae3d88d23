package io.locker.internal.holding;

import io.locker.api.Hold;
import io.locker.api.LockLostException;
import io.locker.api.Loss;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the loss of a hold fails the work that was done under it. A lease that expires after the work, while
 * a slow release is under way, does not. A lock that was broken, or that the store lost before its time, does, even if
 * only the release discovers it.
 */
public final class LossCheck {
    private final List<Snapshot> snapshots;

    private LossCheck(List<Snapshot> snapshots) {
        this.snapshots = snapshots;
    }

    /** A hold at the end of the work. */
    private record Snapshot(Hold hold, TimeSource time, long takenAt, Duration remaining) {
        boolean wasHitBy(Loss loss) {
            return mayHaveHitTheWork(loss, remaining, time.nanos() - takenAt);
        }
    }

    /** Judges a loss by the time that its hold had left at the end of the work, and the nanoseconds since then. */
    public static boolean mayHaveHitTheWork(Loss loss, Duration remaining, long nanosSince) {
        return remaining.isZero()
                || switch (loss.reason()) {
                    case BROKEN -> true;
                    // Before the deadline only the store can have ended the hold, and it does not say when.
                    case EXPIRED -> nanosSince < remaining.toNanos();
                    case BACKEND_DOWN, PAUSED, CLOSED -> false;
                };
    }

    /** Notes the state of the holds; call it before releasing them. */
    public static LossCheck atEndOfWork(List<Hold> holds) {
        return atEndOfWork(holds, TimeSource.system());
    }

    /** Notes the state of holds whose client has the given clock. */
    public static LossCheck atEndOfWork(List<Hold> holds, TimeSource time) {
        return new LossCheck(holds.stream()
                .map(hold -> new Snapshot(hold, time, time.nanos(), hold.remaining()))
                .toList());
    }

    /**
     * Returns the loss, which carries the work's result or failure, or else the work's own failure. After a loss,
     * enclosing work on this thread is {@linkplain InterruptOnLoss#repeatForCurrentThread() interrupted again} if it
     * has lost a hold too.
     */
    public Optional<Throwable> failureOf(@Nullable Object result, @Nullable Throwable failure) {
        Optional<Loss> loss = snapshots.stream()
                .flatMap(end -> lossOf(end.hold()).filter(end::wasHitBy).stream())
                .findFirst();
        if (loss.isEmpty()) {
            return Optional.ofNullable(failure);
        }
        InterruptOnLoss.repeatForCurrentThread();
        return Optional.of(
                failure instanceof LockLostException || failure instanceof Error
                        ? failure
                        : new LockLostException(loss.get(), result, failure));
    }

    private static Optional<Loss> lossOf(Hold hold) {
        try {
            hold.check();
            return Optional.empty();
        } catch (LockLostException lost) {
            return Optional.of(lost.loss());
        } catch (IllegalStateException released) {
            return Optional.empty();
        }
    }
}
