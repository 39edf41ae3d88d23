package io.locker.merging;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.internal.concurrent.Throttle;
import io.locker.spi.TimeSource;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Limits how many names a client works on at a time. Jobs that wait for a permit have no thread. */
final class WorkerPool {
    private static final long START_RETRY_NANOS = 100_000_000L;
    private static final long STALLED_NANOS = 5_000_000_000L;

    private final WorkClaimSender claims;
    private final int limit;
    private final Object mutex = new Object();

    @GuardedBy("mutex")
    private final Map<Priority, Set<Job>> waiting = new EnumMap<>(Priority.class);

    private final Throttle warnings = new Throttle();

    @GuardedBy("mutex")
    private int running;

    @GuardedBy("mutex")
    private long lastStartedAt;

    @GuardedBy("mutex")
    private TimeSource.@Nullable Timer stallTimer;

    /** The order in which jobs get permits. */
    enum Priority {
        /** A worker is blocked until the job ends, so the job starts regardless of the limit. */
        AWAITED,
        /** A worker has submitted the job and may wait for it unnoticed, so twice the limit applies. */
        NESTED,
        /** The job already holds its lock. */
        GRANTED,
        NEW
    }

    record Job(Supplier<Priority> priority, Consumer<Permit> body) {}

    /** The right to run. It ends when its job returns, unless the job has detached it. */
    final class Permit {
        private final AtomicBoolean attached = new AtomicBoolean(true);

        /** Separates the permit from the job's thread. The caller must call {@link #releaseIfDetached} once. */
        void detach() {
            attached.set(false);
        }

        void releaseIfDetached() {
            if (!attached.get()) {
                start(takeNext(1));
                watchForStall();
            }
        }
    }

    WorkerPool(WorkClaimSender claims) {
        this.claims = claims;
        limit = claims.workerOptions().maxConcurrency();
    }

    void submit(Job job) {
        enqueue(job);
        start(takeNext(0));
        watchForStall();
    }

    /** Keeps a timer set for as long as a job waits, because workers that have deadlocked cause no further event. */
    private void watchForStall() {
        synchronized (mutex) {
            setStallTimer(lastStartedAt);
        }
    }

    @GuardedBy("mutex")
    private void setStallTimer(long from) {
        boolean needed = hasWaitingJob() && !claims.isClosed();
        if (needed && stallTimer == null) {
            stallTimer = claims.threadTime().at(from + STALLED_NANOS, this::checkForStall);
        } else if (!needed && stallTimer != null) {
            stallTimer.cancel();
            stallTimer = null;
        }
    }

    @GuardedBy("mutex")
    private boolean hasWaitingJob() {
        for (Set<Job> jobs : waiting.values()) {
            if (!jobs.isEmpty()) {
                return true;
            }
        }
        return false;
    }

    private void checkForStall() {
        long now = claims.threadTime().nanos();
        boolean stalled;
        synchronized (mutex) {
            stalled = hasWaitingJob() && now - lastStartedAt >= STALLED_NANOS;
            stallTimer = null;
            setStallTimer(stalled ? now : lastStartedAt);
        }
        if (stalled && warnings.tryAcquire(now)) {
            claims.workers().execute(this::logStall);
        }
    }

    private void logStall() {
        System.getLogger("io.locker.merging")
                .log(
                        System.Logger.Level.WARNING,
                        "All workers have been busy for five seconds, so other names wait; set maxRunTime or raise"
                                + " maxConcurrency in WorkerOptions, and if the workers wait for a lock whose holder"
                                + " waits for a worker, release that lock before you submit. maxConcurrency=" + limit);
    }

    /** Adds a job without starting a thread. The caller must be about to give up a permit. */
    void enqueue(Job job) {
        synchronized (mutex) {
            waiting.computeIfAbsent(job.priority().get(), absent -> new LinkedHashSet<>())
                    .add(job);
        }
    }

    /** Removes a job, and returns false if it has already started. */
    boolean cancel(Job job) {
        synchronized (mutex) {
            for (Set<Job> jobs : waiting.values()) {
                if (jobs.remove(job)) {
                    return true;
                }
            }
            return false;
        }
    }

    /** Runs a task on another thread if a permit is free, and otherwise on the calling thread. */
    void executeOrRun(Runnable task) {
        Job job = new Job(() -> Priority.NEW, permit -> task.run());
        submit(job);
        if (cancel(job)) {
            task.run();
        }
    }

    private @Nullable Job takeNext(int releasedPermits) {
        synchronized (mutex) {
            running -= releasedPermits;
            for (Map.Entry<Priority, Set<Job>> entry : waiting.entrySet()) {
                if (!entry.getValue().isEmpty() && admits(entry.getKey())) {
                    Job job = entry.getValue().iterator().next();
                    entry.getValue().remove(job);
                    running++;
                    lastStartedAt = claims.threadTime().nanos();
                    return job;
                }
            }
            return null;
        }
    }

    @GuardedBy("mutex")
    private boolean admits(Priority priority) {
        return priority == Priority.AWAITED || running < (priority == Priority.NESTED ? 2L * limit : limit);
    }

    private void start(@Nullable Job job) {
        if (job == null) {
            return;
        }
        try {
            claims.workers().execute(() -> runFrom(job));
        } catch (OutOfMemoryError e) {
            // The operating system has refused another thread. The job keeps its permit.
            TimeSource time = claims.threadTime();
            time.at(time.nanos() + START_RETRY_NANOS, () -> start(job));
        }
    }

    private void runFrom(Job first) {
        Job job = first;
        while (job != null) {
            Permit permit = new Permit();
            job.body().accept(permit);
            job = permit.attached.get() ? takeNext(1) : null;
        }
        watchForStall();
    }
}
