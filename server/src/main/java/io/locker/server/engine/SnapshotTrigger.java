package io.locker.server.engine;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Decides when to take a snapshot: after a given number of bytes of entries, and never two at once.
 *
 * <p>While a node saves a snapshot, it needs up to 180 more bytes of heap and 360 bytes of disk for each lock. With a
 * million locks, a snapshot pauses the node for up to 0.2 s; on a busy machine, clients may wait for a second.
 */
final class SnapshotTrigger {
    private static final System.Logger LOG = System.getLogger(SnapshotTrigger.class.getName());

    private final long least;
    private final AtomicLong since = new AtomicLong();
    private final AtomicLong lastSize = new AtomicLong();
    private final AtomicBoolean underWay = new AtomicBoolean();

    SnapshotTrigger(long least) {
        this.least = least;
    }

    /** Counts an applied entry, and returns whether a snapshot is due. */
    boolean applied(int bytes) {
        long enough = Math.max(least, 2 * lastSize.get());
        return since.addAndGet(bytes) >= enough && underWay.compareAndSet(false, true);
    }

    /** Called when a snapshot has been requested. */
    void asked(CompletableFuture<Void> snapshot) {
        var _ = snapshot.whenComplete((done, failed) -> {
            underWay.set(false);
            if (failed != null) {
                since.set(0); // retry after another full interval
                LOG.log(System.Logger.Level.WARNING, "Could not save a snapshot, so the log keeps growing.", failed);
            }
        });
    }

    /** Called when the state for a snapshot has been captured. */
    void taken() {
        since.set(0);
    }

    /** Called when a snapshot has been written. */
    void saved(long bytes) {
        lastSize.set(bytes);
    }
}
