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
     * @return the shard, from the return of {@link ShardListener#gained} until {@link ShardListener#lost} is called or
     *     the hold becomes invalid; otherwise empty
     */
    Optional<OwnedShard> shard(String name);

    /**
     * Leaves the group and hands over all shards. Waits until the listener has stopped each shard or has exceeded its
     * time limit, and then for the releases, for at most the request timeout. Does not wait if called from the
     * listener. Never throws; a second call only waits.
     */
    @Override
    void close();
}
