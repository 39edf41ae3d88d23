package io.locker.cli.support;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.OutcomeUnknownException;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * How long a command waits, be it for a lock or for the backend, which may be restarting, electing a leader or overrun
 * by all the jobs that start at a full hour.
 */
public final class WaitAndRetryPolicy {
    /** Who names no time waits for a lock without end, but not for a backend that may not exist. */
    private static final Duration WITHOUT_AN_END = CliLockerFactory.REQUEST_TIMEOUT;

    private static final long FIRST_PAUSE = 100;
    private static final int MOST_DOUBLINGS = 3;
    /** What is over by then need not be told. */
    private static final Duration SHORT = Duration.ofSeconds(5);
    /** While the backend stays out of reach, it is not told more often. */
    private static final Duration SAID_EVERY = Duration.ofSeconds(30);

    private final long start = System.nanoTime();
    private final @Nullable Duration longest;
    private final boolean isQuiet;
    private long quietUntil = start;

    /**
     * Begins to count.
     *
     * @param longest how long to wait; null for as long as it takes
     * @param isQuiet whether to say nothing meanwhile
     */
    public WaitAndRetryPolicy(@Nullable Duration longest, boolean isQuiet) {
        this.longest = longest;
        this.isQuiet = isQuiet;
    }

    /** Lets time pass between two attempts. */
    @FunctionalInterface
    public interface Pause {
        /**
         * Returns when the time is over.
         *
         * @param end until when, on the clock of {@link System#nanoTime()}
         * @throws InterruptedException if interrupted
         */
        void until(long end) throws InterruptedException;
    }

    /**
     * Returns when the wait is over.
     *
     * @return the time on the clock of {@link System#nanoTime()}; null if it has no end
     */
    public @Nullable Long end() {
        return longest == null ? null : start + longest.toNanos();
    }

    /**
     * Asks the backend until it answers or the time is over.
     *
     * @param call what to ask; nothing is left behind when it fails
     * @param pause what to do between two attempts
     * @param <T> what the answer is
     * @return the answer
     * @throws LockException what the last attempt threw: the time is over, or the fault is not one that passes
     * @throws InterruptedException if interrupted
     */
    public <T> T retryUntilDeadline(Supplier<T> call, Pause pause) throws InterruptedException {
        Long over = end();
        long giveUpAt = over != null ? over : System.nanoTime() + WITHOUT_AN_END.toNanos();
        for (int attempt = 0; ; attempt++) {
            try {
                return call.get();
            } catch (BackendUnavailableException away) {
                long left = giveUpAt - System.nanoTime();
                if (left <= 0 || !away.mayPass()) {
                    throw away;
                }
                if (over != null && System.nanoTime() - start >= SHORT.toNanos()) {
                    tell("The backend does not answer yet, and is asked again. " + away.getMessage());
                }
                long wait = (FIRST_PAUSE << Math.min(attempt, MOST_DOUBLINGS)) * 1_000_000;
                pause.until(System.nanoTime() + Math.min(left, wait));
            }
        }
    }

    /**
     * Says whether the backend may answer later although nobody mends anything.
     *
     * @param failure what the backend or the way there failed with
     * @return whether to go on waiting
     */
    public static boolean mayPass(LockException failure) {
        return failure instanceof OutcomeUnknownException
                || (failure instanceof BackendUnavailableException away && away.mayPass());
    }

    /**
     * Tells people why it takes so long, now and then.
     *
     * @param sentence what goes on
     */
    public void tell(String sentence) {
        if (!isQuiet && System.nanoTime() - quietUntil >= 0) {
            Terminal.say(sentence);
            quietUntil = System.nanoTime() + SAID_EVERY.toNanos();
        }
    }
}
