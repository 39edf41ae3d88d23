package io.locker.spring.hold;

import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.api.MultiHold;
import io.locker.api.MultiLock;
import io.locker.internal.holding.MultiLockTerms;
import io.locker.internal.holding.MultiLockTerms.Trace;
import io.locker.internal.holding.MultiLockTerms.Wait;
import io.locker.internal.holding.PendingHold;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The locks that one call must acquire, because it cannot share them. Several are acquired as a {@link MultiLock}.
 *
 * @param requests at least one request, in the order of the names
 * @param options the options of all requests, with what is left of the call's wait time
 */
public record LockBatch(List<LockRequest> requests, AcquireOptions options) {

    /** Returns a batch that may use the whole wait time. */
    public static LockBatch of(List<LockRequest> requests) {
        return new LockBatch(List.copyOf(requests), requests.getFirst().options());
    }

    /** Returns the first request, which differs from the others only in its name and template. */
    public LockRequest first() {
        LockRequest first = requests.getFirst();
        return new LockRequest(first.locker(), first.name(), first.locked(), options);
    }

    /** Returns this batch with its wait time reduced by the time that has passed since {@code startNanos}. */
    public LockBatch waitingSince(long startNanos) {
        return new LockBatch(requests, first().waitingSince(startNanos).options());
    }

    /** Returns the holds in the order of the requests, or else leaves nothing locked. */
    List<Hold> acquire(Consumer<Wait> waits) throws InterruptedException {
        if (requests.size() > 1) {
            return multiLock(waits).acquire(options).holds();
        }
        CompletableFuture<Boolean> ended = new CompletableFuture<>();
        try {
            waits.accept(new Wait(first().name(), List::of, new CompletableFuture<>(), ended));
            return List.of(first().acquire());
        } finally {
            ended.complete(true);
        }
    }

    /**
     * Does the same without blocking.
     *
     * @param unwanted completes when the claims are to be withdrawn
     * @param trace the trace in which observers learn of each claim
     */
    public CompletableFuture<List<Hold>> acquireAsync(
            Consumer<Wait> waits, CompletableFuture<?> unwanted, Trace trace) {
        if (requests.size() > 1) {
            return cancelledBy(unwanted, multiLock(waits).acquireAsync(options, trace))
                    .thenApply(MultiHold::holds);
        }
        CompletableFuture<Hold> sent = cancelledBy(unwanted, trace.call(first()::acquireAsync));
        CompletableFuture<?> busy =
                sent instanceof PendingHold<?> pending ? pending.waiting() : new CompletableFuture<>();
        waits.accept(new Wait(first().name(), List::of, busy, sent.handle((hold, failure) -> true)));
        return sent.thenApply(List::of);
    }

    private static <T> CompletableFuture<T> cancelledBy(CompletableFuture<?> unwanted, CompletableFuture<T> acquire) {
        CompletableFuture<?> _ = unwanted.thenRun(() -> acquire.cancel(false));
        return acquire;
    }

    private MultiLockTerms.Adjustable multiLock(Consumer<Wait> waits) {
        LockRequest first = first();
        Map<LockName, String> templates = requests.stream()
                .collect(Collectors.toMap(
                        LockRequest::name, request -> request.options().nameTemplate()));
        String[] names =
                requests.stream().map(request -> request.name().value()).toArray(String[]::new);
        return new MultiLockTerms(
                        first.locked().mode(), first.permits(), first.locked().limit(), templates, waits)
                .applyTo(first.locker().all(names));
    }
}
