package io.locker.internal.holding;

import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.api.Release;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A hold that its client can release together with others, in a few requests. */
public interface BatchableHold extends Hold {

    /** Returns whether one client has granted both holds. */
    boolean hasSameClient(BatchableHold other);

    /** Releases holds of this hold's client, as {@link io.locker.api.MultiHold#release} does. */
    Release releaseBatch(List<BatchableHold> holds);

    /** Does the same without blocking. */
    CompletableFuture<Release> releaseBatchAsync(List<BatchableHold> holds);

    /** Closes holds, which are in the order of their names. Nothing is thrown, because the client keeps retrying. */
    static void closeAll(List<Hold> holds) {
        Optional<List<BatchableHold>> batch = asBatch(holds);
        if (batch.isEmpty()) {
            holds.forEach(Hold::close);
            return;
        }
        try {
            batch.get().getFirst().releaseBatch(batch.get());
        } catch (LockException | IllegalStateException unconfirmed) {
            // The caller could do nothing.
        }
    }

    /** Releases holds, which are in the order of their names. The future fails if a release is not confirmed. */
    static CompletableFuture<?> releaseAllAsync(List<Hold> holds) {
        return asBatch(holds)
                .<CompletableFuture<?>>map(batch -> batch.getFirst().releaseBatchAsync(batch))
                .orElseGet(() -> CompletableFuture.allOf(
                        holds.stream().map(Hold::releaseAsync).toArray(CompletableFuture<?>[]::new)));
    }

    private static Optional<List<BatchableHold>> asBatch(List<Hold> holds) {
        if (holds.size() < 2 || !(holds.getFirst() instanceof BatchableHold first)) {
            return Optional.empty();
        }
        return holds.stream().allMatch(hold -> hold instanceof BatchableHold other && first.hasSameClient(other))
                ? Optional.of(holds.stream().map(BatchableHold.class::cast).toList())
                : Optional.empty();
    }
}
