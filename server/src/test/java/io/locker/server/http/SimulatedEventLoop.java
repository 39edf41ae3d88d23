package io.locker.server.http;

import io.locker.testsupport.sim.world.EventScheduler;
import io.locker.testsupport.sim.world.SeededRandom;
import io.netty.util.concurrent.AbstractEventExecutor;
import io.netty.util.concurrent.DefaultPromise;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Delayed;
import java.util.concurrent.TimeUnit;

/** A network thread in simulated time. Like Netty's, an iteration polls the sockets, and then runs timers and tasks. */
final class SimulatedEventLoop extends AbstractEventExecutor {
    private final EventScheduler timeline;
    private final SeededRandom dice;
    private final boolean timersSkipThePoll;
    private final Queue<Runnable> socketEvents = new ArrayDeque<>();
    private final Queue<Runnable> dueTimers = new ArrayDeque<>();
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private boolean awake;

    SimulatedEventLoop(EventScheduler timeline, SeededRandom dice, boolean timersSkipThePoll) {
        this.timeline = timeline;
        this.dice = dice;
        this.timersSkipThePoll = timersSkipThePoll;
    }

    /** Makes a socket event ready for the next poll. */
    void onNextPoll(Runnable event) {
        socketEvents.add(event);
        wake();
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        wake();
    }

    private void wake() {
        if (!awake) {
            awake = true;
            timeline.after(pause(), this::poll);
        }
    }

    /** The time that other connections take, or for which the thread is descheduled. */
    private long pause() {
        return dice.between(1, dice.chance(100) ? 20_000 : 50) * EventScheduler.MICRO;
    }

    private void poll() {
        List<Runnable> polled = List.copyOf(socketEvents);
        socketEvents.clear();
        polled.forEach(Runnable::run);
        timeline.after(pause(), this::runTasks);
    }

    private void runTasks() {
        tasks.addAll(dueTimers);
        dueTimers.clear();
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
        }
        awake = false;
        if (!socketEvents.isEmpty()) {
            wake();
        }
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
        Timer timer = new Timer(task);
        if (delay == 0 && timersSkipThePoll) {
            task.run();
        } else {
            timeline.after(unit.toNanos(delay), () -> {
                if (!timer.isCancelled()) {
                    dueTimers.add(timer::fire);
                    wake();
                }
            });
        }
        return timer;
    }

    private final class Timer extends DefaultPromise<Void> implements ScheduledFuture<Void> {
        private final Runnable task;

        Timer(Runnable task) {
            super(SimulatedEventLoop.this);
            this.task = task;
        }

        void fire() {
            if (setUncancellable() && !isCancelled()) {
                task.run();
            }
        }

        @Override
        public long getDelay(TimeUnit unit) {
            throw new UnsupportedOperationException();
        }

        @Override
        public int compareTo(Delayed other) {
            throw new UnsupportedOperationException();
        }
    }

    @Override
    public boolean inEventLoop(Thread thread) {
        return true;
    }

    @Override
    public boolean isShuttingDown() {
        return false;
    }

    @Override
    public boolean isShutdown() {
        return false;
    }

    @Override
    public boolean isTerminated() {
        return false;
    }

    @Override
    public Future<?> shutdownGracefully(long quietPeriod, long timeout, TimeUnit unit) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Future<?> terminationFuture() {
        throw new UnsupportedOperationException();
    }

    @Override
    @Deprecated
    public void shutdown() {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
        throw new UnsupportedOperationException();
    }
}
