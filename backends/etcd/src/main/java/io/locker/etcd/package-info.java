/**
 * Locks in etcd, and a guard for data that is kept there.
 *
 * <p>If the client reports that no member can be reached, check whether the server expects TLS ({@code etcds://}) or a
 * client certificate. If the client connects but gets no answers, check that the cluster has a quorum.
 *
 * <p>When a lock changes, up to 256 waiting clients are told at once. The others notice the change when they next poll.
 * One write is limited by etcd's {@code --max-request-bytes}, and one response may have 64 MiB. etcd's
 * {@code --max-txn-ops} must be at least 128, which is the default.
 */
@NullMarked
package io.locker.etcd;

import org.jspecify.annotations.NullMarked;
