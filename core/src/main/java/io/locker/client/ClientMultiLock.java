package io.locker.client;

import io.locker.api.AcquireOptions;
import io.locker.api.LockName;
import io.locker.api.MultiHold;
import io.locker.driver.ClientContext;
import io.locker.driver.ClientThreads;
import io.locker.hold.AcquireOptionValidation;
import io.locker.hold.BatchRelease;
import io.locker.hold.ClaimWaits;
import io.locker.hold.ClientHold;
import io.locker.hold.ClientMultiHold;
import io.locker.internal.concurrent.CallerTrace;
import io.locker.internal.holding.MultiLockTerms;
import io.locker.internal.holding.PendingHold;
import io.locker.internal.work.WorkRunner;
import io.locker.protocol.LockOperation.WaitMode;
import io.locker.statemachine.Demand;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Several locks, which a {@link MultiAcquire} takes in the same way on every backend. */
final class ClientMultiLock implements MultiLockTerms.Adjustable {
    private final ClientContext client;
    private final Acquirer acquirer;
    private final List<LockName> names;
    private final MultiLockTerms terms;

    /** The names must be distinct and sorted. */
    ClientMultiLock(ClientContext client, Acquirer acquirer, List<LockName> names, MultiLockTerms terms) {
        this.client = client;
        this.acquirer = acquirer;
        this.names = names;
        this.terms = terms;
    }

    @Override
    public MultiLockTerms.Adjustable on(MultiLockTerms other) {
        return new ClientMultiLock(client, acquirer, names, other);
    }

    @Override
    public List<LockName> names() {
        return names;
    }

    private MultiAcquire acquiring(AcquireOptions options, WaitMode waitMode) {
        AcquireParameters first = new AcquireParameters(
                names.getFirst(),
                terms.limit() == 0 ? Demand.of(terms.mode()) : Demand.permits(terms.permits(), terms.limit()),
                AcquireOptionValidation.check(options, waitMode),
                waitMode);
        return new MultiAcquire(client, acquirer, first, names, terms);
    }

    @Override
    public MultiHold acquire(AcquireOptions options) throws InterruptedException {
        ClaimWaits.throwIfInterrupted();
        MultiAcquire acquire = acquiring(options, WaitMode.QUEUE);
        return acquire.await().map(this::ownedByThisThread).orElseThrow(acquire::timeout);
    }

    @Override
    public Optional<MultiHold> tryAcquire() {
        return acquiring(AcquireOptions.defaults(), WaitMode.TRY).join().map(this::ownedByThisThread);
    }

    private MultiHold ownedByThisThread(List<ClientHold> holds) {
        return new ClientMultiHold(client, holds, Thread.currentThread());
    }

    @Override
    public CompletableFuture<MultiHold> acquireAsync(AcquireOptions options) {
        return acquireAsync(options, Supplier::get);
    }

    @Override
    public CompletableFuture<MultiHold> acquireAsync(AcquireOptions options, MultiLockTerms.Trace trace) {
        MultiAcquire acquire = acquiring(options, WaitMode.QUEUE);
        PendingHold<MultiHold> promise = new PendingHold<>(acquire::cancel, new CompletableFuture<>());
        Thread asking = Thread.currentThread();
        ClientThreads threads = client.threads();
        CompletableFuture<?> _ = acquire.startInBackground(trace)
                .whenCompleteAsync(
                        (holds, failure) -> {
                            if (failure == null && holds.isPresent()) {
                                deliver(promise, holds.get(), asking);
                            } else if (failure == null) {
                                threads.timeOut(promise, acquire::timeout);
                            } else {
                                promise.fail(failure);
                            }
                        },
                        CallerTrace.on(threads.callbacks()));
        return promise;
    }

    private void deliver(PendingHold<MultiHold> promise, List<ClientHold> holds, Thread asking) {
        if (!promise.deliver(() -> new ClientMultiHold(client, holds, asking))) {
            CompletableFuture<?> _ = BatchRelease.giveBack(client, holds, true);
        }
    }

    @Override
    public <R extends @Nullable Object, X extends Exception> R supply(AcquireOptions options, LockedSupplier<R, X> body)
            throws X, InterruptedException {
        Objects.requireNonNull(body, "body");
        MultiHold all = acquire(options);
        return WorkRunner.<R, X>runAndRelease(
                all.holds(), options.interruptOnLoss(), () -> body.compute(all), all::close);
    }

    @Override
    public String toString() {
        return "MultiLock[first=" + names.getFirst().value() + " names=" + names.size() + "]";
    }
}
