/**
 * Locks in etcd, and a guard for data that is kept there.
 *
 * <p>If the client reports that no member can be reached, check whether the server expects TLS ({@code etcds://}) or a
 * client certificate. If the client connects but gets no answers, check that the cluster has a quorum.
 *
 * <p>When a lock changes, up to 256 waiting clients are told at once. The others notice the change when they next poll.
 * One write is limited by etcd's {@code --max-request-bytes}, and one response may have 64 MiB. etcd's
 * {@code --max-txn-ops} must be at least 128, which is the default.
 *
 * <p>If gRPC cannot reach etcd, the client switches by itself to etcd's JSON gateway. For that to work, set
 * {@code enable-grpc-gateway: true} in etcd. If etcd needs a login, use a password, because the gateway cannot take the
 * user from a client certificate. If you connect through a proxy, turn off its buffering of responses. Otherwise
 * waiters learn of their turn late, by polling.
 *
 * <p>Fencing tokens come from etcd's revision, which counts its writes. Merely deleting Locker's keys does not lower
 * the revision.
 */
@NullMarked
package io.locker.etcd;

import org.jspecify.annotations.NullMarked;
