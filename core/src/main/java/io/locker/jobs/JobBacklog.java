package io.locker.jobs;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.api.NotPermittedException;
import io.locker.internal.failure.Backoff;
import io.locker.spi.TimeSource;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * What the jobs of one client still owe the backend: writes that an outage has delayed, and claims whose work never
 * began. No thread waits between two attempts. This class is thread-safe.
 */
@SuppressWarnings("CollectionUndefinedEquality") // a future equals only itself
public final class JobBacklog {
    private static final Logger LOG = System.getLogger("io.locker.jobs");
    private static final Backoff PAUSES = Backoff.ofMillis(100, 2_000);
    private static final long RETRY_NANOS = Duration.ofHours(1).toNanos();
    private static final int MAX_ABANDONED = 1_000;

    private final TimeSource time;
    private final Executor threads;
    private final Set<CompletableFuture<Boolean>> timers = ConcurrentHashMap.newKeySet();
    private final Set<CompletableFuture<Boolean>> owed = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    @GuardedBy("this")
    private final Set<Map.Entry<LockName, StartedTicks.Claim>> abandoned = new LinkedHashSet<>();

    /** Creates an empty backlog, whose writes block threads of the given executor. */
    public JobBacklog(TimeSource time, Executor threads) {
        this.time = time;
        this.threads = threads;
    }

    /** Notes that the work of a claim has not begun, and never will under that claim. */
    synchronized void abandon(LockName job, StartedTicks.Claim claim) {
        abandoned.add(Map.entry(job, claim));
        if (abandoned.size() > MAX_ABANDONED) {
            abandoned.remove(abandoned.iterator().next());
        }
    }

    synchronized boolean isAbandoned(LockName job, StartedTicks.Claim claim) {
        return abandoned.contains(Map.entry(job, claim));
    }

    /** Returns whether the same request may succeed later. */
    static boolean isTransient(RuntimeException failure) {
        return failure instanceof LockException known
                && (known.isLoginRefused() || !(known instanceof NotPermittedException));
    }

    /** Sends a write that a run owes, as {@link #retry} does. A shutdown waits for it. */
    void owe(LockName job, JobWrite write) {
        CompletableFuture<Boolean> ended = new CompletableFuture<>();
        owed.add(ended);
        retry(job, write, () -> {
            owed.remove(ended);
            ended.complete(true);
        });
    }

    /** Returns a future that completes when the writes that are owed now have been sent or given up. */
    CompletableFuture<?> whenSent() {
        return closed ? CompletableFuture.allOf() : CompletableFuture.allOf(owed.toArray(CompletableFuture<?>[]::new));
    }

    /** Sends a write on another thread until it succeeds, is refused or has failed for an hour, and then calls back. */
    void retry(LockName job, JobWrite write, Runnable afterwards) {
        threads.execute(new Retry(job, write, afterwards));
    }

    /** Runs a task on another thread after a delay, unless the client closes first. */
    void later(Duration delay, Runnable task) {
        CompletableFuture<Boolean> due = new CompletableFuture<>();
        timers.add(due);
        TimeSource.Timer timer = time.at(time.nanos() + delay.toNanos(), () -> due.complete(true));
        CompletableFuture<?> unused = due.thenAccept(fired -> {
            timers.remove(due);
            if (fired) {
                threads.execute(task);
            } else {
                timer.cancel();
            }
        });
        if (closed) {
            due.complete(false);
        }
    }

    /** Drops all that is left. */
    public void close() {
        closed = true;
        timers.forEach(timer -> timer.complete(false));
        owed.forEach(write -> write.complete(false));
    }

    private final class Retry implements Runnable {
        private final long begunAt = time.nanos();
        private final LockName job;
        private final JobWrite write;
        private final Runnable afterwards;
        private int failures;

        Retry(LockName job, JobWrite write, Runnable afterwards) {
            this.job = job;
            this.write = write;
            this.afterwards = afterwards;
        }

        @Override
        public void run() {
            boolean isLast = time.nanos() - begunAt > RETRY_NANOS;
            try {
                write.send();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (RuntimeException e) {
                if (isTransient(e) && !isLast) {
                    later(Duration.ofNanos(PAUSES.delay(++failures)), this);
                    return;
                }
                if (!closed) {
                    LOG.log(
                            Level.WARNING,
                            "Cannot update the records of a job. name=" + job + " reason=" + e.getMessage());
                }
            }
            afterwards.run();
        }
    }
}
