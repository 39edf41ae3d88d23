package io.locker.internal.store;

import io.locker.api.BackendUnavailableException;
import io.locker.api.FencingToken;
import io.locker.internal.failure.FallenTokens;
import io.locker.spi.TimeSource;
import java.lang.System.Logger.Level;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Keeps tokens rising after data loss on a store whose revision counts its writes, such as etcd and ZooKeeper.
 *
 * <p>A client cannot set such a revision, so it makes empty writes until the store has passed every revision that the
 * client has seen. Unlike a stored offset, this needs no cooperation from other clients. This class is thread-safe.
 */
public final class RevisionCatchUp {
    /** Covers some writes that other clients made after this client's last request. */
    private static final long MARGIN = 100;

    /** More writes would take too long, and could fill the store's history. */
    private static final long MAX_WRITES = 1_000_000;

    private final String address;
    private final String remedy;
    private final TimeSource time;
    private final AtomicLong highest = new AtomicLong();

    /** The revision that the store must reach; zero if it is not behind. */
    private final AtomicLong target = new AtomicLong();

    /**
     * Creates an instance for one client. Messages name the store by its address, and quote the remedy: a sentence that
     * tells an operator how to raise the revision.
     */
    public RevisionCatchUp(String address, String remedy, TimeSource time) {
        this.address = address;
        this.remedy = remedy;
        this.time = time;
    }

    /** Returns the highest revision seen so far, or zero. */
    public long highest() {
        return highest.get();
    }

    /**
     * Records the store's revision in a linearizable response.
     *
     * @param highestBefore the result of {@link #highest} before the request was sent; needed because responses can
     *     arrive out of order
     */
    public void observe(long highestBefore, long revision) {
        long seen = highest.accumulateAndGet(revision, Math::max);
        if (revision < highestBefore && target.compareAndSet(0, seen + MARGIN)) {
            System.getLogger("io.locker.internal.RevisionCatchUp")
                    .log(
                            Level.WARNING,
                            "The store has lost data; this client will not change any lock until the revision has"
                                    + " caught up."
                                    + fields(revision, seen + MARGIN));
        }
    }

    /**
     * Advances the store's revision if it has fallen, and otherwise returns immediately.
     *
     * @param deadline when to stop; the next call continues the work
     * @param advance makes at least one empty write, and returns the new revision
     * @throws BackendUnavailableException if the store is still behind
     */
    public void catchUp(long deadline, LongSupplier advance) {
        for (long needed = target.get(); needed != 0; needed = target.get()) {
            long start = time.nanos();
            long revision = advance.getAsLong();
            long now = time.nanos();
            if (revision >= needed) {
                target.compareAndSet(needed, 0);
            } else if (needed - revision > MAX_WRITES) {
                throw FallenTokens.error(
                        "The store has lost data and would repeat fencing tokens. " + remedy + fields(revision, needed),
                        needed * FencingToken.STEP);
            } else if (deadline - now <= 4 * (now - start)) {
                // Stops early, because a write that runs into the deadline would look like a dead connection.
                throw FallenTokens.error(
                        "The store has lost data, and the client is still advancing its revision; try again."
                                + fields(revision, needed),
                        needed * FencingToken.STEP);
            }
        }
    }

    private String fields(long revision, long needed) {
        return " address=" + address + " revision=" + revision + " needed=" + needed;
    }
}
