package io.locker.cli.support;

import io.locker.api.BackendUnavailableException;
import io.locker.api.DurationText;
import io.locker.api.LockException;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.credentials.CredentialsDelayed;
import io.locker.internal.credentials.FetchLimit;
import io.locker.internal.failure.Backoff;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The policy for how long a command waits for a lock or for the backend. The backend may be restarting, electing a
 * leader, or overloaded by jobs that all start on the hour.
 *
 * <p>A command can exceed {@code --wait} while it fetches credentials, on a slow start, during a pause of grants, and
 * on some backends if the holder is dead.
 *
 * <p>With neither {@code --wait} nor {@code --no-wait}, a command retries a refused connection for 5 s, and a
 * connection that times out for 9 s.
 */
public final class WaitAndRetryPolicy {
    /** Without a limit, a command waits indefinitely for a lock, but not for a backend that may not exist. */
    private static final Duration RETRY_REFUSALS = Duration.ofSeconds(5);

    /** Longer than the request timeout, so that a timeout gets a second attempt. */
    private static final Duration RETRY_TIMEOUTS = Duration.ofSeconds(9);

    /** A short wait is meant for the lock, and still leaves this much time for a login program. */
    private static final Duration MIN_CREDENTIALS_WAIT = Duration.ofSeconds(15);

    /** An attempt that takes this long to fail has probably timed out. */
    private static final Duration SLOW_ATTEMPT = Duration.ofSeconds(1);

    /** Only the main thread's delay is measured, but the driver's threads are delayed too. */
    private static final int OVERLOAD_FACTOR = 5;

    private static final Duration MAX_OVERLOAD_ALLOWANCE = Duration.ofMinutes(5);
    private static final Backoff PAUSES = Backoff.ofMillis(100, 800);
    /** What is over by then need not be told. */
    private static final Duration SHORT = Duration.ofSeconds(5);
    /** While the backend stays out of reach, it is not told more often. */
    private static final Duration SAID_EVERY = Duration.ofSeconds(30);

    private final long start = System.nanoTime();
    private final @Nullable Duration longest;
    private final boolean isQuiet;
    private final LongSupplier processorWait;
    private long quietUntil = start;
    private long waitBegins = start;
    private boolean hasToldOfPause;

    /** Creates a policy whose wait starts now, and has no limit if that is null. A quiet one reports no progress. */
    public WaitAndRetryPolicy(@Nullable Duration longest, boolean isQuiet) {
        this(longest, isQuiet, ProcessorWait::nanos);
    }

    WaitAndRetryPolicy(@Nullable Duration longest, boolean isQuiet, LongSupplier processorWait) {
        this.processorWait = processorWait;
        this.longest = longest;
        this.isQuiet = isQuiet;
    }

    /** A pause between two attempts. */
    @FunctionalInterface
    public interface Pause {
        /** Returns at {@code end}, on the clock of {@link System#nanoTime()}. */
        void until(long end) throws InterruptedException;
    }

    /** Returns the deadline of the wait, on the clock of {@link System#nanoTime()}; null if it has none. */
    public @Nullable Long end() {
        return longest == null ? null : waitBegins + longest.toNanos();
    }

    /**
     * Lets the wait begin when a pause of grants ends, because its limit concerns other holders. Tells the user once.
     *
     * @return the end of the pause, on the clock of {@link System#nanoTime()}
     */
    public long postponeFor(Duration pause) {
        if (!isQuiet && !hasToldOfPause) {
            hasToldOfPause = true;
            Terminal.say("The backend grants no lock for now, because a failover or a restart may have made it forget"
                    + " holders; waiting until that pause ends. remaining="
                    + DurationText.of(
                            Duration.ofSeconds(pause.plusNanos(999_999_999).toSeconds())));
        }
        waitBegins = System.nanoTime() + pause.toNanos();
        return waitBegins;
    }

    /**
     * Opens a client as {@link #retryUntilDeadline} would, and also stops waiting for its credentials at the deadline.
     */
    public <T> T openUntilDeadline(Supplier<T> open, Pause pause) throws InterruptedException {
        if (longest != null) {
            FetchLimit.setProcessDeadline(start + Math.max(longest.toNanos(), MIN_CREDENTIALS_WAIT.toNanos()));
        }
        try {
            return retryUntilDeadline(open, pause);
        } finally {
            FetchLimit.setProcessDeadline(null);
        }
    }

    /** Returns the sentence that announces a retry after a failure, followed by a space. */
    public static String retryNotice(Throwable failure) {
        return CredentialsDelayed.caused(failure)
                ? "The credentials have not arrived; retrying. "
                : "The backend is not responding; retrying. ";
    }

    /**
     * Calls the backend until it responds or the deadline passes.
     *
     * @param call the call to make; must leave nothing behind if it fails
     * @throws LockException if the deadline has passed or the failure is not transient; this is the exception from the
     *     last attempt
     */
    public <T> T retryUntilDeadline(Supplier<T> call, Pause pause) throws InterruptedException {
        Long over = end();
        long firstAttempt = System.nanoTime();
        for (int attempt = 1; ; attempt++) {
            long attemptStart = System.nanoTime();
            try {
                return call.get();
            } catch (BackendUnavailableException failure) {
                long now = System.nanoTime();
                Duration patience = now - attemptStart < SLOW_ATTEMPT.toNanos() ? RETRY_REFUSALS : RETRY_TIMEOUTS;
                long left = (over != null ? over : firstAttempt + patience.toNanos()) - now;
                if (!failure.mayPass()) {
                    throw failure;
                }
                if (isExplainedByOverload(attemptStart)) {
                    continue;
                }
                if (left <= 0) {
                    throw failure;
                }
                if (over != null && now - start >= SHORT.toNanos()) {
                    tell(retryNotice(failure) + failure.getMessage());
                }
                pause.until(now + Math.min(left, PAUSES.delay(attempt)));
            }
        }
    }

    /**
     * Returns whether an attempt may have timed out only because this machine is overloaded, as when many jobs start
     * together. Such an attempt says nothing about the backend, so it is repeated regardless of the wait limit.
     *
     * @param attemptStart the {@link System#nanoTime()} at which the failed attempt started
     */
    public boolean isExplainedByOverload(long attemptStart) {
        long now = System.nanoTime();
        return now - attemptStart >= SLOW_ATTEMPT.toNanos()
                && now - start
                        < Math.min(OVERLOAD_FACTOR * processorWait.getAsLong(), MAX_OVERLOAD_ALLOWANCE.toNanos());
    }

    /** Returns whether a failure may be transient, so that a retry can succeed without intervention. */
    public static boolean mayPass(LockException failure) {
        if (failure instanceof OutcomeUnknownException) {
            return !(failure.getCause() instanceof LockException cause) || mayPass(cause);
        }
        return failure instanceof BackendUnavailableException away && away.mayPass();
    }

    /** Reports the reason for the delay to the user, at a limited rate. */
    public void tell(String sentence) {
        if (!isQuiet && System.nanoTime() - quietUntil >= 0) {
            Terminal.say(sentence);
            quietUntil = System.nanoTime() + SAID_EVERY.toNanos();
        }
    }
}
