package io.locker.spi;

import io.locker.api.LockName;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The {@linkplain StoreBackend#release releases} of one session that a crash of the store may still undo.
 *
 * <p>A backend adds a release before it sends it. Each heartbeat checks for the claims of all pending releases, in a
 * transaction whose commit waits for the disk. A claim that it does not find is gone permanently. Safe for use by
 * several threads; no method blocks.
 *
 * <p>A session remembers about 2,000 such releases; further ones would wait for the disk. So on PostgreSQL, a client
 * that releases many names sends an extra heartbeat in the background after each 500.
 */
public final class UnflushedReleases {
    /** Bounds the work of one heartbeat. */
    private static final int MOST_LOCKS = 2_000;

    /** One for each lock is enough: the grant between two releases has flushed the earlier one. */
    private final Map<LockName, UncontendedRelease> latest = new ConcurrentHashMap<>();

    /** Creates an empty set of releases. */
    public UnflushedReleases() {}

    /**
     * Remembers a release, unless those of about 2,000 other locks are pending.
     *
     * @param release the release that is about to be sent
     * @return true if the release was added; otherwise the backend must wait until the release is on disk
     */
    public boolean add(UncontendedRelease release) {
        boolean fits = latest.size() < MOST_LOCKS || latest.containsKey(release.name());
        if (fits) {
            latest.put(release.name(), release);
        }
        return fits;
    }

    /**
     * Returns the releases that the next heartbeat must check.
     *
     * @return the releases, in no particular order
     */
    public List<UncontendedRelease> pending() {
        return List.copyOf(latest.values());
    }

    /**
     * Records the result of a durable heartbeat, and forgets the releases whose claims it did not find.
     *
     * @param checked the releases that {@link #pending} returned before the heartbeat was sent
     * @param undone the locks that still have the claim; the backend wakes the session for these
     */
    public void confirm(List<UncontendedRelease> checked, Set<LockName> undone) {
        for (UncontendedRelease release : checked) {
            if (!undone.contains(release.name())) {
                latest.remove(release.name(), release);
            }
        }
    }
}
