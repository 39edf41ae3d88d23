package io.locker.examples;

import io.locker.Locker;
import io.locker.api.OwnedShard;
import io.locker.api.ShardMember;
import java.util.List;
import java.util.function.Consumer;

/** A feed with 64 partitions, which the running instances of a program divide among themselves. */
final class ShardedFeed implements AutoCloseable {
    private final ShardWorkers workers;
    private final ShardMember member;

    private ShardedFeed(ShardWorkers workers, ShardMember member) {
        this.workers = workers;
        this.member = member;
    }

    /**
     * Joins the consumers of the feed.
     *
     * @param locker the client
     * @param podName the name of this instance
     * @param consumeBatch consumes one batch of a partition within two seconds, and handles its own failures
     * @return this instance's part of the feed, to be closed before the client
     */
    static ShardedFeed join(Locker locker, String podName, Consumer<OwnedShard> consumeBatch) {
        // region join
        ShardWorkers workers = new ShardWorkers(consumeBatch);
        ShardMember member = locker.shards("feed", 64).join(podName, workers);
        // endregion
        return new ShardedFeed(workers, member);
    }

    /** Returns the partitions that this instance consumes now. */
    List<OwnedShard> owned() {
        return member.owned();
    }

    @Override
    public void close() {
        // region leave
        workers.stopAll(); // all threads finish their batches at the same time
        member.close();
        // endregion
    }
}
