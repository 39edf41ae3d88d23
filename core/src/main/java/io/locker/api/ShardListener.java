package io.locker.api;

/**
 * A listener that is notified when a member gains or loses a shard. Each call of {@link #gained} is followed by exactly
 * one call of {@link #lost} for that shard, and the member releases the shard only when that call has returned.
 *
 * <p>A member usually makes one call at a time, on a thread of its own. After a loss, it calls {@link #lost} for all
 * lost shards at once, each on another thread, so a listener must be thread-safe.
 *
 * <p>A call must return within 30 seconds or one lease, whichever is longer. Otherwise the member stops all its other
 * shards at once, and stays out of the group until the call returns.
 */
public interface ShardListener {
    /**
     * Starts the work on a shard, on other threads.
     *
     * <p>After a failure, the member retries with pauses that grow to 10 s. After three failures in a row, it keeps the
     * shards that work, and leaves the rest to the others, for a pause that doubles from 30 s to at most 5 minutes.
     *
     * @param shard the shard that the member now owns
     * @throws Exception if the work cannot start; the member logs it, calls {@link #lost}, and releases the shard for
     *     another attempt. After three failures in a row, the member leaves its quota to the others for a while
     */
    void gained(OwnedShard shard) throws Exception;

    /**
     * Stops the work on a shard, and returns when it has stopped. In a graceful hand-over, the hold is still valid, and
     * the next owner starts only after this call. If the hold is invalid, the next owner may have started already.
     *
     * @param shard the object that was passed to {@link #gained}
     * @throws Exception if stopping fails; the member logs it and releases the shard
     */
    void lost(OwnedShard shard) throws Exception;
}
