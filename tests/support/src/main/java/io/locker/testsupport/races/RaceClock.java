package io.locker.testsupport.races;

import io.locker.internal.concurrent.Uninterruptibly;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The clock of a race. It jumps when told to, and its own thread then runs the due timers, as after a pause. */
final class RaceClock implements TimeSource {
    private final Interleaver interleaver;
    private final ReentrantLock mutex = new ReentrantLock();
    private final Condition changed = mutex.newCondition();
    private final PriorityQueue<Alarm> alarms = new PriorityQueue<>(Comparator.comparingLong(Alarm::at));
    private final CompletableFuture<Boolean> stopped = new CompletableFuture<>();
    private final AtomicLong now = new AtomicLong(1_000_000_000L);

    private record Alarm(long at, Runnable task, AtomicBoolean cancelled) {}

    RaceClock(Interleaver interleaver) {
        this.interleaver = interleaver;
    }

    @Override
    public long nanos() {
        interleaver.onClockAccess();
        return now.get();
    }

    /** The clock advances without the help of the client's callers. */
    @Override
    public boolean followsRealTime() {
        return true;
    }

    @Override
    public Timer at(long atNanos, Runnable task) {
        interleaver.onClockAccess();
        Alarm alarm = new Alarm(atNanos, task, new AtomicBoolean());
        change(() -> alarms.add(alarm));
        return () -> alarm.cancelled.set(true);
    }

    @Override
    public boolean await(long atNanos, CompletableFuture<?> done) {
        return done.isDone()
                || (TimeSource.super.await(atNanos, CompletableFuture.anyOf(done, stopped)) && done.isDone());
    }

    void advance(Duration by) {
        change(() -> now.addAndGet(by.toNanos()));
    }

    /** Ends {@link #runTimers} and all waits. */
    void stop() {
        change(() -> stopped.complete(true));
    }

    /** Tests a condition now and after each advance, until it is true. */
    void awaitTrue(BooleanSupplier condition) {
        while (!condition.getAsBoolean() && !stopped.isDone()) {
            Uninterruptibly.pause(this, 1);
        }
    }

    /** Runs the timers on the calling thread until the clock is stopped. */
    void runTimers() {
        for (Alarm due = takeDue(); due != null; due = takeDue()) {
            if (!due.cancelled.get()) {
                due.task.run();
            }
        }
    }

    private @Nullable Alarm takeDue() {
        mutex.lock();
        try {
            while (!isDueOrStopped()) {
                changed.awaitUninterruptibly();
            }
            return stopped.isDone() ? null : alarms.remove();
        } finally {
            mutex.unlock();
        }
    }

    private void change(Runnable change) {
        mutex.lock();
        try {
            change.run();
            if (isDueOrStopped()) {
                changed.signal();
            }
        } finally {
            mutex.unlock();
        }
    }

    private boolean isDueOrStopped() {
        return stopped.isDone() || (!alarms.isEmpty() && alarms.element().at <= now.get());
    }
}
