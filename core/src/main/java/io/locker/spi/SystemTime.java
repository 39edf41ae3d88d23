package io.locker.spi;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The system's monotonic clock, with one daemon thread for timers. The thread ends after a short idle time, because it
 * would keep the classes of an undeployed application in memory.
 */
final class SystemTime implements TimeSource {
    private static final long IDLE_SECONDS = 1;

    static final SystemTime INSTANCE = new SystemTime();

    private final ScheduledThreadPoolExecutor timers = new Timers();

    private SystemTime() {
        timers.setRemoveOnCancelPolicy(true);
        timers.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
        timers.allowCoreThreadTimeOut(true);
    }

    @Override
    public long nanos() {
        return System.nanoTime();
    }

    @Override
    public boolean followsRealTime() {
        return true;
    }

    @Override
    public Timer at(long atNanos, Runnable task) {
        ScheduledFuture<?> future = timers.schedule(() -> task, Math.max(0, atNanos - nanos()), TimeUnit.NANOSECONDS);
        return () -> future.cancel(false);
    }

    /** Needs no timer, because threads are parked by this same clock. */
    @Override
    public boolean await(long atNanos, CompletableFuture<?> done) {
        if (done.isDone()) {
            return true;
        }
        Thread waiting = Thread.currentThread();
        CompletableFuture<?> _ = done.whenComplete((result, failure) -> LockSupport.unpark(waiting));
        boolean interrupted = false;
        for (long left = atNanos - nanos(); !done.isDone() && left > 0; left = atNanos - nanos()) {
            LockSupport.parkNanos(done, left);
            interrupted |= Thread.interrupted();
        }
        if (interrupted) {
            waiting.interrupt();
        }
        return done.isDone();
    }

    /**
     * Runs each task outside the trace of the thread that set its timer. A tracing agent resumes that trace inside what
     * was scheduled, so that only returns the task, which runs afterwards.
     */
    private static final class Timers extends ScheduledThreadPoolExecutor {
        Timers() {
            super(1, task -> {
                Thread thread = new Thread(null, task, "locker-timer", 0, false);
                thread.setDaemon(true);
                return thread;
            });
        }

        @Override
        protected void afterExecute(Runnable fired, @Nullable Throwable failure) {
            if (fired instanceof Future<?> timer && timer.isDone() && !timer.isCancelled()) {
                // Like any scheduled task, one that fails must not end the thread.
                new FutureTask<>(() -> run(timer)).run();
            }
        }

        private static boolean run(Future<?> timer) throws ExecutionException, InterruptedException {
            ((Runnable) timer.get()).run();
            return true;
        }
    }
}
