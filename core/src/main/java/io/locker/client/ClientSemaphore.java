package io.locker.client;

import io.locker.api.AcquireOptions;
import io.locker.api.DistributedLock.LockedSupplier;
import io.locker.api.DistributedSemaphore;
import io.locker.api.Hold;
import io.locker.api.LockInfo;
import io.locker.api.LockName;
import io.locker.hold.AcquireOptionValidation;
import io.locker.hold.ClaimWaits;
import io.locker.internal.work.WorkRunner;
import io.locker.protocol.LockOperation;
import io.locker.statemachine.Demand;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A semaphore on a store. */
final class ClientSemaphore implements DistributedSemaphore {
    private final Acquirer acquirer;
    private final ClientBackend backend;
    private final LockName name;
    private final int limit;

    ClientSemaphore(Acquirer acquirer, ClientBackend backend, LockName name, int limit) {
        this.acquirer = acquirer;
        this.backend = backend;
        this.name = name;
        this.limit = limit;
        Demand.permits(1, limit);
    }

    @Override
    public LockName name() {
        return name;
    }

    @Override
    public int limit() {
        return limit;
    }

    private AcquireParameters request(int permits, AcquireOptions options, LockOperation.WaitMode waitMode) {
        AcquireOptions checked = AcquireOptionValidation.check(options, waitMode);
        return new AcquireParameters(name, Demand.permits(permits, limit), checked, waitMode);
    }

    @Override
    public Hold acquire(int permits, AcquireOptions options) throws InterruptedException {
        ClaimWaits.throwIfInterrupted();
        return acquirer.acquire(request(permits, options, LockOperation.WaitMode.QUEUE));
    }

    @Override
    public Optional<Hold> tryAcquire(int permits) {
        return acquirer.tryAcquire(request(permits, AcquireOptions.defaults(), LockOperation.WaitMode.TRY));
    }

    @Override
    public CompletableFuture<Hold> acquireAsync(int permits, AcquireOptions options) {
        return acquirer.acquireAsync(request(permits, options, LockOperation.WaitMode.QUEUE));
    }

    @Override
    public <R extends @Nullable Object, X extends Exception> R supply(
            int permits, AcquireOptions options, LockedSupplier<R, X> body) throws X, InterruptedException {
        Objects.requireNonNull(body, "body");
        Hold hold = acquire(permits, options);
        return WorkRunner.<R, X>runAndRelease(
                List.of(hold), options.interruptOnLoss(), () -> body.compute(hold), hold::close);
    }

    @Override
    public LockInfo inspect() {
        return backend.inspect(name);
    }
}
