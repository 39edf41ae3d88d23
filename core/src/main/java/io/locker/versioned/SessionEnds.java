package io.locker.versioned;

import io.locker.api.LockException;
import io.locker.spi.VersionedStore.Item;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Proves that sessions have ended. An empty read is no proof, because a replica may not have the session yet. The proof
 * is a <i>tombstone</i>: a value without a time to live, written to the session's key on the condition that the key is
 * absent. Ids are never reused, so even a stale read of a tombstone is a proof. This class is thread-safe.
 *
 * <p>A store that declares {@code guaranteesFreshReads()} needs no tombstones. That is an advantage, because a store
 * whose quota is full would refuse to create them. The portable SQL store does not declare it, because it cannot
 * recognize every replica.
 */
final class SessionEnds {
    private static final ValueHeader TOMBSTONE = new ValueHeader(0, 0);

    private final StoreClient client;

    SessionEnds(StoreClient client) {
        this.client = client;
    }

    static boolean isTombstone(Item item) {
        return ValueHeader.decode(item).first() == TOMBSTONE.first();
    }

    /**
     * Returns whether a session that was once open has certainly ended.
     *
     * @param found what a read of its key has returned; null for nothing. On a store that guarantees fresh reads, it
     *     must come from a get
     */
    boolean prove(String key, @Nullable Item found, Deadline deadline) {
        if (found == null && client.store().guaranteesFreshReads()) {
            return true;
        }
        Optional<String> tombstone = found == null
                ? client.putRetryable(key, null, TOMBSTONE.encode(), deadline)
                : Optional.of(found).filter(SessionEnds::isTombstone).map(Item::version);
        tombstone.ifPresent(version -> remove(key, version, deadline));
        return tombstone.isPresent();
    }

    private void remove(String key, String version, Deadline deadline) {
        try {
            client.delete(key, version, deadline);
        } catch (LockException e) {
            // The proof stands. A tombstone looks like an expired session, so a sweep removes it.
        }
    }
}
