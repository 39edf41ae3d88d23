package io.locker.testsupport.sim.world;

import io.locker.spi.TimeSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * The threads and the clock of a simulated process, for code that blocks. They are real threads, but only one runs at a
 * time: an event of the world resumes a thread, and waits until that thread blocks again or ends. So the seed decides
 * the order of threads too, and they freeze and crash with their process.
 */
public final class SimThreads implements Executor, TimeSource {
    private static final Executor CARRIERS = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "simulated");
        thread.setDaemon(true);
        return thread;
    });

    private final SimProcess host;
    private final SeededRandom dice;
    private final Semaphore worldMayRun = new Semaphore(0);
    private final List<Semaphore> blocked = new ArrayList<>();
    private @Nullable Throwable uncaught;
    private boolean stopped;

    /** Unwinds the threads that are still blocked when their world ends. */
    private static final class WorldEnded extends Error {
        private static final long serialVersionUID = 1L;

        WorldEnded() {
            super(null, null, false, false);
        }
    }

    /** Creates the threads of a process. */
    public SimThreads(SimProcess host, SeededRandom dice) {
        this.host = host;
        this.dice = dice;
    }

    @Override
    public void execute(Runnable task) {
        soon(() -> {
            CARRIERS.execute(() -> runToItsEnd(task));
            awaitThread();
        });
    }

    private void runToItsEnd(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            uncaught = e;
        } finally {
            worldMayRun.release();
        }
    }

    /** Does something in an event of the world, after the delay of a thread that waits for a processor. */
    public void soon(Runnable act) {
        long longest = dice.chance(20) ? 30 * EventScheduler.MILLI : 200 * EventScheduler.MICRO;
        host.after(dice.between(0, longest), act);
    }

    private void awaitThread() {
        worldMayRun.acquireUninterruptibly();
        if (uncaught != null && !stopped) {
            throw new IllegalStateException("A simulated thread has failed. why=" + uncaught, uncaught);
        }
    }

    @Override
    public long nanos() {
        return host.clock().now();
    }

    @Override
    public Timer at(long atNanos, Runnable task) {
        CompletableFuture<Boolean> due = new CompletableFuture<>();
        CompletableFuture<?> _ = due.thenRun(task);
        host.atLocal(atNanos, () -> due.complete(true));
        return () -> due.cancel(false);
    }

    @Override
    public boolean await(long atNanos, CompletableFuture<?> done) {
        if (!done.isDone() && nanos() - atNanos < 0) {
            CompletableFuture<Boolean> due = new CompletableFuture<>();
            host.atLocal(atNanos, () -> due.complete(true));
            block(CompletableFuture.anyOf(done, due));
        }
        return done.isDone();
    }

    /** Blocks the calling thread for some nanoseconds. */
    public void sleep(long nanos) {
        await(nanos() + nanos, new CompletableFuture<>());
    }

    /** Blocks the calling thread until something is done, however it ends. */
    public void block(CompletableFuture<?> done) {
        if (!stopped && !done.isDone()) {
            Semaphore mayRun = new Semaphore(0);
            blocked.add(mayRun);
            CompletableFuture<?> _ = done.whenComplete((result, failure) -> soon(() -> resume(mayRun)));
            worldMayRun.release();
            mayRun.acquireUninterruptibly();
        }
        if (stopped) {
            throw new WorldEnded();
        }
    }

    private void resume(Semaphore thread) {
        blocked.remove(thread);
        thread.release();
        awaitThread();
    }

    /** Returns whether a thread waits. */
    public boolean anyIsBlocked() {
        return !blocked.isEmpty();
    }

    /** Returns whether the world has ended. */
    public boolean isStopped() {
        return stopped;
    }

    /** Ends all threads. The world must not run any more events. */
    public void stop() {
        stopped = true;
        List.copyOf(blocked).forEach(this::resume);
    }
}
