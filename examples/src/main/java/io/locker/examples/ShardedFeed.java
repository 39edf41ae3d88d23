package io.locker.examples;

import io.locker.Locker;
import io.locker.api.OwnedShard;
import io.locker.api.ShardMember;

/** A feed with 64 partitions, which the running instances of a program divide among themselves. */
abstract class ShardedFeed {

    /** Waits for the next batch of a partition, and consumes it. */
    abstract void consumeBatch(OwnedShard shard) throws InterruptedException;

    /** Joins the consumers of the feed, and returns this instance's member, to be closed before the client. */
    ShardMember join(Locker locker, String podName) {
        // region join
        ShardMember member = locker.shards("feed", 64).join(podName, shard -> {
            while (true) {
                consumeBatch(shard); // interrupted when the shard moves or is lost
            }
        });
        // endregion
        return member;
    }
}
