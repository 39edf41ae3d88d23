package io.locker.hold;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.api.DurationText;
import io.locker.api.Loss;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Notifies a holder of loss, imminent expiry and contention. All notifications run on the callback thread. */
final class HoldNotifications {

    private final Executor callbacks;
    private final TimeSource time;
    private final LongSupplier deadline;
    private final HoldLogger log;
    private final CompletableFuture<Loss> lost = new CompletableFuture<>();
    private final Object mutex = new Object();

    @GuardedBy("mutex")
    private final List<ExpiryWarning> warnings = new ArrayList<>();

    @GuardedBy("mutex")
    private final List<Runnable> whenContended = new ArrayList<>();

    @GuardedBy("mutex")
    private boolean contended;

    @GuardedBy("mutex")
    private boolean ended;

    HoldNotifications(Executor callbacks, TimeSource time, LongSupplier deadline, HoldLogger log) {
        this.log = log;
        this.callbacks = callbacks;
        this.time = time;
        this.deadline = deadline;
    }

    /** Unlike a copy, the returned future is forgotten as soon as its owner completes or cancels it. */
    CompletableFuture<Loss> lost() {
        CompletableFuture<Loss> own = new CompletableFuture<>();
        CompletableFuture<?> _ = lost.acceptEither(own, own::complete);
        return own;
    }

    void tellLoss(Loss loss) {
        end();
        callbacks.execute(() -> lost.complete(loss));
    }

    /** Stops all notifications except that of a loss. */
    void end() {
        synchronized (mutex) {
            ended = true;
            warnings.forEach(ExpiryWarning::cancel);
            warnings.clear();
            whenContended.clear();
        }
    }

    void onContended(Runnable action) {
        Objects.requireNonNull(action, "act");
        synchronized (mutex) {
            if (ended) {
                return;
            }
            if (contended) {
                run(action);
            } else {
                whenContended.add(action);
            }
        }
    }

    void contended() {
        synchronized (mutex) {
            if (!contended && !ended) {
                contended = true;
                whenContended.forEach(this::run);
                whenContended.clear();
            }
        }
    }

    void onDanger(Duration before, Runnable action) {
        Objects.requireNonNull(action, "act");
        if (Objects.requireNonNull(before, "before").isNegative()) {
            throw new IllegalArgumentException(
                    "The warning time must not be negative. before=" + DurationText.of(before));
        }
        synchronized (mutex) {
            if (!ended) {
                ExpiryWarning warning = new ExpiryWarning(before.toNanos(), action);
                warnings.add(warning);
                warning.arm(deadline.getAsLong() - warning.before);
            }
        }
    }

    /** Reschedules the warnings, because the deadline may now be earlier. */
    void deadlineMoved() {
        synchronized (mutex) {
            for (ExpiryWarning warning : warnings) {
                warning.cancel();
                warning.arm(deadline.getAsLong() - warning.before);
            }
        }
    }

    private void run(Runnable action) {
        callbacks.execute(() -> {
            try {
                action.run();
            } catch (RuntimeException e) {
                log.callbackFailed(e);
            }
        });
    }

    /** One expiry warning. When its timer fires, it checks the deadline, and waits again if the lease was renewed. */
    private final class ExpiryWarning {
        private final long before;
        private final Runnable action;
        private TimeSource.@Nullable Timer timer;

        @GuardedBy("mutex")
        private long warnedOf;

        @GuardedBy("mutex")
        private boolean warned;

        ExpiryWarning(long before, Runnable action) {
            this.before = before;
            this.action = action;
        }

        void arm(long at) {
            timer = time.at(at, this::checkDeadline);
        }

        void cancel() {
            if (timer != null) {
                timer.cancel();
            }
        }

        private void checkDeadline() {
            synchronized (mutex) {
                if (ended) {
                    return;
                }
                long end = deadline.getAsLong();
                boolean near = end - before - time.nanos() <= 0;
                if (near && (!warned || warnedOf != end)) {
                    warned = true;
                    warnedOf = end;
                    run(action);
                }
                arm(near ? end : end - before);
            }
        }
    }
}
