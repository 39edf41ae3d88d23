package io.locker.testsupport.programs;

import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import io.locker.api.LockTimeoutException;
import io.locker.api.Ticket;
import io.locker.api.Waiting;
import io.locker.spi.TimeSource;
import io.locker.testsupport.programs.Step.Wait;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;

/** The ways in which a step waits. A result is empty if the step gave up as it was meant to. */
final class Waits {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    private Waits() {}

    /** Lets some of the step's time pass, which only varies the order of the threads. */
    static void pause(Step step, int maxMicros) {
        LockSupport.parkNanos(TimeUnit.MICROSECONDS.toNanos(step.micros() % maxMicros));
    }

    static AcquireOptions limit(Step step, AcquireOptions options) {
        return switch (step.waiting()) {
            case TIMEOUT -> options.waitAtMost(Duration.ofNanos(TimeUnit.MICROSECONDS.toNanos(step.micros())));
            case POLL -> options.waiting(Waiting.poll(POLL_INTERVAL));
            default -> options;
        };
    }

    /** Makes a blocking call, and interrupts it if the step says so. */
    static <T> Optional<T> block(Step step, Callable<T> call) throws Exception {
        Interrupter interrupter = new Interrupter();
        if (step.waiting() == Wait.INTERRUPT) {
            interrupter.arm(step.micros());
        }
        try {
            return Optional.of(call.call());
        } catch (InterruptedException | LockTimeoutException e) {
            if (step.waiting() != (e instanceof InterruptedException ? Wait.INTERRUPT : Wait.TIMEOUT)) {
                throw e;
            }
            return Optional.empty();
        } finally {
            interrupter.disarm();
        }
    }

    static <T> Optional<T> await(Step step, CompletableFuture<T> future)
            throws InterruptedException, ExecutionException {
        if (step.waiting() == Wait.ASYNC_CANCEL) {
            pause(step, 4_000);
            if (future.cancel(true)) {
                return Optional.empty();
            }
        }
        return Optional.of(future.get());
    }

    static Optional<Hold> await(Step step, Ticket ticket) throws InterruptedException {
        try (ticket) {
            pause(step, 2_000);
            return step.waiting() == Wait.TICKET ? Optional.of(ticket.await()) : Optional.empty();
        }
    }

    static Optional<Lock> lock(Step step, Lock lock) throws Exception {
        Callable<Boolean> call = () -> {
            switch (step.waiting()) {
                case TRY -> {
                    return lock.tryLock();
                }
                case TIMEOUT -> {
                    return lock.tryLock(step.micros(), TimeUnit.MICROSECONDS);
                }
                case INTERRUPT -> lock.lockInterruptibly();
                default -> lock.lock();
            }
            return true;
        };
        return block(step, call).orElse(false) ? Optional.of(lock) : Optional.empty();
    }

    /** Interrupts the thread that created it, but only during one call. */
    private static final class Interrupter {
        private final Thread caller = Thread.currentThread();

        /** HotSpot can remove the monitor of {@code this} if only a lambda passes the object to another thread. */
        private final Object mutex = new Object();

        private boolean isArmed;

        void arm(int micros) {
            synchronized (mutex) {
                isArmed = true;
                TimeSource time = TimeSource.system();
                time.at(time.nanos() + TimeUnit.MICROSECONDS.toNanos(micros), this::fire);
            }
        }

        private void fire() {
            synchronized (mutex) {
                if (isArmed) {
                    caller.interrupt();
                }
            }
        }

        void disarm() {
            synchronized (mutex) {
                if (isArmed) {
                    isArmed = false;
                    Thread.interrupted();
                }
            }
        }
    }
}
