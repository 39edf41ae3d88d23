package io.locker.api;

import java.util.List;
import java.util.Optional;

/** A participant in a {@link ShardGroup}. Methods may be called from any thread. */
public interface ShardMember extends AutoCloseable {
    /**
     * Returns the shards that this member owns now, as defined by {@link #shard}. No I/O.
     *
     * @return an immutable snapshot, in no particular order
     */
    List<OwnedShard> owned();

    /**
     * Returns a shard if this member owns it now. Compares the lease with the monotonic clock; no I/O.
     *
     * @param name the name of the shard
     * @return the shard, while its body runs or from the return of {@link ShardListener#gained} until
     *     {@link ShardListener#lost} is called, and only while its hold is valid; otherwise empty
     */
    Optional<OwnedShard> shard(String name);

    /**
     * Leaves the group and hands over all shards. Waits until the work on each shard has stopped, and then for the
     * releases, for at most the request timeout. It gives up on a body or a call of the listener after 30 seconds or
     * one lease, whichever is longer; that shard moves when its work has ended. Does not wait if called from a body or
     * the listener. Never throws; a second call only waits.
     */
    @Override
    void close();
}
