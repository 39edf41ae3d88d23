package io.locker.internal.failure;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LimitReachedException;
import io.locker.api.LockException;
import io.locker.api.NotPermittedException;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.concurrent.Uninterruptibly;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.function.Supplier;

/** Distinguishes outages from refusals, which a retry would only repeat. */
public final class RetryPolicy {
    /** How long a background task waits after a refusal. It does not give up, because an operator may fix the cause. */
    public static final Duration PAUSE_AFTER_REFUSAL = Duration.ofSeconds(10);

    private RetryPolicy() {}

    /** Returns whether the backend or the client has refused a request, and would refuse it again. */
    public static boolean isRefusal(RuntimeException failure) {
        return failure instanceof NotPermittedException
                || failure instanceof LimitReachedException
                || (failure instanceof OutcomeUnknownException && !mayPass(failure))
                || (failure instanceof BackendUnavailableException unavailable && !unavailable.mayPass());
    }

    /** Returns whether a library failed the request of an interrupted thread, which says nothing of the backend. */
    public static boolean isInterrupt(RuntimeException failure) {
        return Causes.include(failure, InterruptedException.class);
    }

    /** Returns whether a failure is an outage, which may end by itself. */
    public static boolean mayPass(RuntimeException failure) {
        Throwable reason = failure;
        while (reason instanceof OutcomeUnknownException && reason.getCause() instanceof LockException cause) {
            reason = cause;
        }
        return reason instanceof OutcomeUnknownException
                || (reason instanceof BackendUnavailableException unavailable && unavailable.mayPass());
    }

    /** Repeats an attempt to open a backend during an outage, because the backend may be starting too. */
    public static <T> T retrying(Supplier<T> attempt, Duration timeout, Duration pause, TimeSource time) {
        long deadline = time.nanos() + timeout.toNanos();
        while (true) {
            try {
                return attempt.get();
            } catch (BackendUnavailableException e) {
                if (!e.mayPass()
                        || time.nanos() - deadline >= 0
                        || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                Uninterruptibly.pause(time, pause.toNanos());
            }
        }
    }
}
