package io.locker.jobs.history;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.api.FencingToken;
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
import org.jspecify.annotations.Nullable;

/**
 * What the jobs of one client know of outages, and still owe the backend: writes that an outage has delayed, and claims
 * whose work never began. No thread waits between two attempts. This class is thread-safe.
 */
@SuppressWarnings("CollectionUndefinedEquality") // a future equals only itself
public final class JobBacklog {
    private static final Logger LOG = System.getLogger("io.locker.jobs");
    private static final Backoff PAUSES = Backoff.ofMillis(100, 2_000);
    private static final long RETRY_NANOS = Duration.ofHours(1).toNanos();
    private static final int MAX_REMEMBERED = 1_000;

    /** In an outage, some retry fails again within this time. */
    private static final long RECENT_NANOS = Duration.ofMinutes(1).toNanos();

    private final TimeSource time;
    private final Executor threads;
    private final Set<CompletableFuture<Boolean>> timers = ConcurrentHashMap.newKeySet();
    private final Set<CompletableFuture<Boolean>> owed = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    @GuardedBy("this")
    private final Set<Map.Entry<LockName, StartedTicks.Claim>> abandoned = new LinkedHashSet<>();

    @GuardedBy("this")
    private final Set<Map.Entry<LockName, FencingToken>> outlived = new LinkedHashSet<>();

    @GuardedBy("this")
    private @Nullable Long failedAt;

    @GuardedBy("this")
    private boolean answeredSince;

    /** Creates an empty backlog, whose writes block threads of the given executor. */
    public JobBacklog(TimeSource time, Executor threads) {
        this.time = time;
        this.threads = threads;
    }

    /** Notes that the work of a claim has not begun, and never will under that claim. */
    public synchronized void abandon(LockName job, StartedTicks.Claim claim) {
        remember(abandoned, Map.entry(job, claim));
    }

    public synchronized boolean isAbandoned(LockName job, StartedTicks.Claim claim) {
        return abandoned.contains(Map.entry(job, claim));
    }

    /** Notes that this client has outlived its run, which the history may show as dead until a write arrives. */
    public synchronized void outlive(LockName job, FencingToken run) {
        remember(outlived, Map.entry(job, run));
    }

    public synchronized boolean hasOutlived(LockName job, FencingToken run) {
        return outlived.contains(Map.entry(job, run));
    }

    private static <T> void remember(Set<T> recent, T entry) {
        recent.add(entry);
        if (recent.size() > MAX_REMEMBERED) {
            recent.remove(recent.iterator().next());
        }
    }

    /** Notes a failure that a retry may overcome. */
    public synchronized void backendFailed() {
        failedAt = time.nanos();
        answeredSince = false;
    }

    /** Notes that the backend has accepted a write. Reads prove less, because some outages block only writes. */
    public synchronized void backendAnswered() {
        answeredSince = true;
    }

    /** Returns whether the backend has failed a job within the last minute. */
    public synchronized boolean hasFailedRecently() {
        return failedAt != null && time.nanos() - failedAt < RECENT_NANOS;
    }

    /** Returns whether the next request is likely to wait in vain. */
    public synchronized boolean isInOutage() {
        return hasFailedRecently() && !answeredSince;
    }

    /** Returns the threads on which jobs may wait for the backend. */
    public Executor threads() {
        return threads;
    }

    /** Returns whether the same request may succeed later. */
    public static boolean isTransient(RuntimeException failure) {
        return failure instanceof LockException known
                && (known.isLoginRefused() || !(known instanceof NotPermittedException));
    }

    /** Sends a write that a run owes, as {@link #retry} does. A shutdown waits for it. */
    public void owe(LockName job, JobWrite write) {
        CompletableFuture<Boolean> ended = new CompletableFuture<>();
        owed.add(ended);
        threads.execute(new Retry(job, write, true, () -> {
            owed.remove(ended);
            ended.complete(true);
        }));
    }

    /** Returns a future that completes when the writes that are owed now have been sent or given up. */
    public CompletableFuture<?> whenSent() {
        return closed ? CompletableFuture.allOf() : CompletableFuture.allOf(owed.toArray(CompletableFuture<?>[]::new));
    }

    /** Sends a write on another thread until it succeeds, is refused or has failed for an hour, and then calls back. */
    public void retry(LockName job, JobWrite write, Runnable afterwards) {
        threads.execute(new Retry(job, write, false, afterwards));
    }

    /** Runs a task on another thread after a delay, unless the client closes first. */
    public void later(Duration delay, Runnable task) {
        CompletableFuture<Boolean> due = new CompletableFuture<>();
        timers.add(due);
        TimeSource.Timer timer = time.at(time.nanos() + delay.toNanos(), () -> due.complete(true));
        CompletableFuture<?> _ = due.thenAccept(fired -> {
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
        private final boolean isOwed;
        private final Runnable afterwards;
        private int failures;

        Retry(LockName job, JobWrite write, boolean isOwed, Runnable afterwards) {
            this.isOwed = isOwed;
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
                    backendFailed();
                    later(Duration.ofNanos(PAUSES.delay(++failures)), this);
                    return;
                }
                if (!closed && (isOwed || !isTransient(e))) {
                    LOG.log(
                            Level.WARNING,
                            "Cannot update the records of a job. name=" + job + " reason=" + e.getMessage());
                }
            }
            afterwards.run();
        }
    }
}
