package io.locker.client;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockInfo;
import io.locker.internal.failure.FallenTokens;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Remembers that a client refuses its backend's tokens, as after a restore. Claims then queue behind grants that their
 * own clients refuse, or behind restored holders that no client can remove. A wait that ends there did not fail because
 * the lock was in use. This class is thread-safe.
 */
final class RefusedGrants {
    private volatile @Nullable Refusal latest;

    private record Refusal(RuntimeException why, long floor, long at) {}

    /** Records a failure if it is due to fallen tokens. */
    void onFailure(@Nullable RuntimeException failure, long now) {
        if (failure != null) {
            FallenTokens.floorOf(failure).ifPresent(floor -> latest = new Refusal(failure, floor, now));
        }
    }

    /** Records a grant that the client has accepted. */
    void onGrant() {
        if (latest != null) {
            latest = null;
        }
    }

    /**
     * Returns the failure that explains a timeout; empty if there was no refusal since the given time, or if a holder's
     * token shows that the backend has recovered.
     */
    Optional<BackendUnavailableException> explainTimeout(LockInfo seen, long since) {
        return Optional.ofNullable(latest)
                .filter(refusal -> refusal.at - since >= 0)
                .filter(refusal -> seen.holders().stream()
                        .allMatch(holder -> holder.token().value() <= refusal.floor))
                .map(refusal -> new BackendUnavailableException(
                        refusal.why.getMessage() + " awaited=" + seen.name().value(), refusal.why));
    }
}
