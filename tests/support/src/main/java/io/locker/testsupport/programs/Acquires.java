package io.locker.testsupport.programs;

import io.locker.Locker;
import io.locker.api.AcquireOptions;
import io.locker.api.DistributedLock;
import io.locker.api.DistributedSemaphore;
import io.locker.api.Hold;
import io.locker.api.LockMode;
import io.locker.api.MultiHold;
import io.locker.api.MultiLock;
import io.locker.testsupport.programs.Step.Extra;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;

/** Makes the calls with which one caller acquires its locks. */
final class Acquires {
    private final Stage stage;
    private final Locker locker;
    private final AcquireOptions common;

    Acquires(Stage stage, Locker locker) {
        this.stage = stage;
        this.locker = locker;
        AcquireOptions defaults = AcquireOptions.defaults();
        common = stage.program().uses(Feature.ACTOR) ? defaults.actor(stage.newId()) : defaults;
    }

    /** Returns what the step has acquired; empty if it gave up. */
    Optional<Held> acquire(Step step) throws Exception {
        String name = stage.qualify(step.name());
        AcquireOptions options = options(step);
        Optional<?> handle = switch (step.kind()) {
            case LOCK, BURST -> lock(step, options);
            case SEMAPHORE -> permits(step, options);
            case ALL -> all(step, options);
            case JUC_VIEW -> Waits.lock(step, view(step).asJucLock(options));
            case REENTRANT -> Waits.lock(step, locker.reentrantLock(name, options));
            case READ_WRITE -> Waits.lock(step, side(step, locker.readWriteLock(name, options)));
            case MERGE, FLIGHT -> throw new IllegalArgumentException("Only a worker holds this. step=" + step);
        };
        return handle.map(acquired -> new Held(stage, step, acquired));
    }

    private AcquireOptions options(Step step) {
        AcquireOptions options = step.has(Extra.OTHER_LEASE) ? common.lease(Clients.LEASE.minusSeconds(1)) : common;
        return step.has(Extra.AT_LEAST) ? options.holdAtLeast(Duration.ofMillis(1 + step.micros() % 15)) : options;
    }

    private DistributedLock view(Step step) {
        DistributedLock lock = locker.lock(stage.qualify(step.name()));
        return switch (step.mode()) {
            case SHARED -> lock.shared();
            case UPDATE -> lock.update();
            case EXCLUSIVE -> lock;
        };
    }

    private static Lock side(Step step, ReadWriteLock lock) {
        return step.mode() == LockMode.SHARED ? lock.readLock() : lock.writeLock();
    }

    private Optional<Hold> lock(Step step, AcquireOptions options) throws Exception {
        DistributedLock lock = view(step);
        return switch (step.waiting()) {
            case TRY -> lock.tryAcquire(options);
            case ASYNC, ASYNC_CANCEL -> Waits.await(step, lock.acquireAsync(options));
            case TICKET, TICKET_CANCEL -> Waits.await(step, lock.takeTicket(options));
            default -> Waits.block(step, () -> lock.acquire(Waits.limit(step, options)));
        };
    }

    private Optional<Hold> permits(Step step, AcquireOptions options) throws Exception {
        DistributedSemaphore semaphore = locker.semaphore(stage.qualify(step.name()), Step.PERMITS);
        return switch (step.waiting()) {
            case TRY -> semaphore.tryAcquire(step.permits());
            case ASYNC, ASYNC_CANCEL -> Waits.await(step, semaphore.acquireAsync(step.permits(), options));
            default -> Waits.block(step, () -> semaphore.acquire(step.permits(), Waits.limit(step, options)));
        };
    }

    private Optional<MultiHold> all(Step step, AcquireOptions options) throws Exception {
        MultiLock all = locker.all(step.names().stream().map(stage::qualify).toArray(String[]::new));
        return switch (step.waiting()) {
            case TRY -> all.tryAcquire();
            case ASYNC, ASYNC_CANCEL -> Waits.await(step, all.acquireAsync(options));
            default -> Waits.block(step, () -> all.acquire(Waits.limit(step, options)));
        };
    }
}
