package io.locker.jdbc.connection;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.internal.concurrent.Uninterruptibly;
import io.locker.internal.failure.Backoff;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Spaces out a client's attempts to connect while they fail, down to one a second. Thread-safe.
 *
 * <p>A caller waits for the next attempt and shares its failure. It gets an older failure only if its deadline comes
 * first, so a corrected password or a restarted server fails no further call.
 *
 * <p>The pause cannot end early, because a {@code DataSource} does not reveal its password, and the client cannot see
 * that it has been corrected.
 */
final class LoginThrottle {
    private static final Backoff SPACING = Backoff.ofMillis(25, 1_000);

    /** With less time, an attempt would probably end within the handshake, which MySQL counts against the host. */
    private static final long SHORTEST_ATTEMPT_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final ReentrantLock mutex = new ReentrantLock();
    private final Condition attemptEnded = mutex.newCondition();
    private volatile @Nullable SQLException failure;

    @GuardedBy("mutex")
    private int failures;

    @GuardedBy("mutex")
    private long failedAttemptStart;

    @GuardedBy("mutex")
    private long nextAttempt;

    /** Runs the call when it is this caller's turn. An interrupt does not end the wait. */
    <T> T attempt(long deadline, BackgroundConnect.Call<T> call) throws SQLException {
        awaitTurn(deadline);
        long start = System.nanoTime();
        try {
            T connection = call.connect();
            record(start, null);
            return connection;
        } catch (SQLException e) {
            record(start, e);
            throw e;
        }
    }

    boolean isFailing() {
        return failure != null;
    }

    private void awaitTurn(long deadline) throws SQLException {
        long arrival = System.nanoTime();
        long lastChance = deadline - SHORTEST_ATTEMPT_NANOS;
        mutex.lock();
        try {
            for (SQLException last = failure; last != null; last = failure) {
                long now = System.nanoTime();
                if (failedAttemptStart - arrival > 0 || now - lastChance >= 0) {
                    throw last;
                }
                if (now - nextAttempt >= 0) {
                    nextAttempt = now + SPACING.delay(failures);
                    return;
                }
                long wakeAt = now + Math.min(nextAttempt - now, lastChance - now);
                Uninterruptibly.until(wakeAt, attemptEnded::awaitNanos);
            }
        } finally {
            mutex.unlock();
        }
    }

    private void record(long start, @Nullable SQLException outcome) {
        mutex.lock();
        try {
            failure = outcome;
            failures = outcome == null ? 0 : failures + 1;
            failedAttemptStart = start;
            nextAttempt = start + SPACING.delay(failures);
            attemptEnded.signalAll();
        } finally {
            mutex.unlock();
        }
    }
}
