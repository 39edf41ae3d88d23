package io.locker.client;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.api.LockName;
import io.locker.driver.ClientContext;
import io.locker.spi.TimeSource;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a client's excess waiters for permits and for update mode out of a store. They are served a few at a time, and
 * every grant rewrites the stored queue, so its cost grows with the length of that queue. Waiters beyond the window
 * stay here, and enter the store as earlier ones leave it.
 */
final class WaiterBacklog {
    /** How many waiters of one lock a client sends to the store. */
    static final int WINDOW = 256;

    private final ClientContext client;
    private final Set<AcquireAttempt> paused;
    private final Object mutex = new Object();

    @GuardedBy("mutex")
    private final Map<LockName, Waiters> byName = new HashMap<>();

    private static final class Waiters {
        final Set<AcquireAttempt> deferred = new LinkedHashSet<>();
        int sent;
    }

    WaiterBacklog(ClientContext client, Set<AcquireAttempt> paused) {
        this.client = client;
        this.paused = paused;
    }

    /** Returns whether the attempt may send its claim now. If not, this class resumes it later. */
    boolean admit(AcquireAttempt attempt) {
        boolean admitted = enter(attempt);
        if (!admitted) {
            paused.add(attempt);
            attempt.giveUpAt().ifPresent(deadline -> {
                TimeSource.Timer timer = client.time().at(deadline, () -> resumeForFinalTry(attempt));
                attempt.whenDone(Runnable::run, (hold, failure) -> timer.cancel());
            });
        }
        attempt.whenDone(Runnable::run, (hold, failure) -> {
            paused.remove(attempt);
            resume(leave(attempt));
        });
        if (!admitted && client.isClosed()) {
            attempt.endWithClient();
        }
        return admitted;
    }

    private boolean enter(AcquireAttempt attempt) {
        synchronized (mutex) {
            Waiters waiters = byName.computeIfAbsent(attempt.name(), name -> new Waiters());
            if (waiters.sent >= WINDOW) {
                waiters.deferred.add(attempt);
                return false;
            }
            waiters.sent++;
            return true;
        }
    }

    /** Removes a finished attempt, and returns the one that takes its place in the store. */
    private @Nullable AcquireAttempt leave(AcquireAttempt attempt) {
        synchronized (mutex) {
            Waiters waiters = byName.get(attempt.name());
            if (waiters == null || waiters.deferred.remove(attempt)) {
                return null;
            }
            if (waiters.sent <= WINDOW && !waiters.deferred.isEmpty()) {
                AcquireAttempt next = waiters.deferred.iterator().next();
                waiters.deferred.remove(next);
                return next;
            }
            if (--waiters.sent == 0) {
                byName.remove(attempt.name());
            }
            return null;
        }
    }

    /** An acquire never times out without asking the store, because the lock may be free. */
    private void resumeForFinalTry(AcquireAttempt attempt) {
        synchronized (mutex) {
            Waiters waiters = byName.get(attempt.name());
            if (waiters == null || !waiters.deferred.remove(attempt)) {
                return;
            }
            waiters.sent++;
        }
        resume(attempt);
    }

    /** A closed client rejects the task, but it has already ended every deferred attempt. */
    private void resume(@Nullable AcquireAttempt attempt) {
        if (attempt != null) {
            client.threads().request(attempt::resend);
        }
    }
}
