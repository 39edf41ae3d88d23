package io.locker.api;

import java.time.Duration;
import java.util.Map;

/**
 * A group that distributes a fixed set of shards evenly among its live members.
 *
 * <p>Each shard is a lock, so an owner has the guarantees of a {@link Hold}: a later owner has a greater fencing token,
 * and an owner that dies or freezes is replaced when its lease ends. Once the group has settled, the members' numbers
 * of shards differ by at most one. A change of members moves only as many shards as that requires.
 *
 * <p>Shards have no weights and no preferred owners. When a member joins, the others give up only their surplus, and a
 * moving shard has no owner for up to about four seconds. Each member of the group {@code feed} holds the lock
 * {@code feed/members} in shared mode, and the owner of shard {@code 7} holds {@code feed/shards/7}.
 *
 * <p>A member of a settled group polls one lock, as often as an {@linkplain Election#observe observer}. A member that
 * lacks shards reads the locks of all others. On {@code kafka:}, {@code rabbitmq:} and {@code locker:}, that takes one
 * request per shard, so large groups settle more slowly. If the shards do not divide evenly, the oldest members take
 * one more each.
 *
 * <p>A member that has lost its shards while it was frozen or cut off rejoins by itself. A member that restarts after a
 * crash joins when its predecessor's lease has ended, so a crash loop blocks only one member's share. If the backend
 * refuses a member, it retries every ten seconds.
 *
 * <p>All members must use the same set of shards. While their sets differ, no shard has two owners, but some may have
 * none. Instances are immutable and thread-safe.
 */
public interface ShardGroup {
    /**
     * Returns a view of this group that uses the given lease instead of the client's. No I/O.
     *
     * @param lease how long the shards of a dead member stay without an owner; at least 100 ms
     * @return the group with that lease
     * @throws IllegalArgumentException if the lease is out of range
     */
    ShardGroup withLease(Duration lease);

    /**
     * Joins the group in the background, and runs a body for each shard that the member owns. The member keeps trying
     * through failures of the backend, and logs them to {@code io.locker.shards}. Its threads are daemons.
     *
     * @param member the name that others see: 1 to 150 characters, not blank, without control characters; need not be
     *     unique, but while another client has a member of this name, the new one waits up to a lease before it joins
     * @param body the work on one shard
     * @return the member, to be closed before the client
     * @throws IllegalArgumentException if the name is invalid
     * @throws IllegalStateException if the client is closed
     */
    ShardMember join(String member, Body body);

    /**
     * Joins the group like {@link #join(String, Body)}, for a program that does the work on threads of its own.
     *
     * @param member the name that others see
     * @param listener the listener that starts and stops the work on each shard
     * @return the member, to be closed before the client
     * @throws IllegalArgumentException if the name is invalid
     * @throws IllegalStateException if the client is closed
     */
    ShardMember join(String member, ShardListener listener);

    /**
     * Reads the current owners from the backend. The result is not an atomic snapshot, and may name a member that has
     * died.
     *
     * @return the owner's name for each shard that has one
     * @throws BackendUnavailableException if the backend did not respond; a retry is safe
     */
    Map<String, String> owners();

    /** The work on one shard. */
    @FunctionalInterface
    interface Body {
        /**
         * Works on a shard, on a new thread. The thread is interrupted when the shard must move or is lost, and when
         * the member leaves. A shard moves only when this method has ended; if the shard was lost, its next owner may
         * have started already. If this method returns earlier, the member releases the shard, and may acquire it
         * again.
         *
         * <p>If this method throws, the member backs off as after a failure of {@link ShardListener#gained}. It counts
         * as having started successfully once it has run for 30 seconds.
         *
         * @param shard the shard that the member now owns
         * @throws Exception if the work fails; the member logs it, and releases the shard for another attempt
         */
        void work(OwnedShard shard) throws Exception;
    }
}
