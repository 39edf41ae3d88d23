package io.locker.server.raft.transport;

import com.alipay.remoting.Connection;
import com.alipay.remoting.ConnectionPool;
import com.alipay.remoting.DefaultConnectionManager;
import com.alipay.remoting.rpc.exception.InvokeTimeoutException;
import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.InvokeContext;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.PingRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcClient;
import com.alipay.sofa.jraft.util.Endpoint;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.server.raft.node.AdaptiveElectionTimeout;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * SOFAJRaft's client for other nodes, which connects in the background, times heartbeats and votes, and replaces silent
 * connections.
 *
 * <p>SOFAJRaft connects by a ping, under the node's lock, to one node after the other. A ping to a machine that is
 * switched off takes longer than a vote may, so the candidate would give up before it had asked the living nodes.
 *
 * <p>TCP doubles the pause between its retransmissions, so a connection can stay silent long after a partition has
 * healed. When a request to a peer times out, the node sends a ping. If the peer responds to nothing for four election
 * timeouts, the node closes the connection and opens a new one.
 */
final class PeerRpcClient extends BoltRpcClient {
    private final long maxWait;
    private final Supplier<String> clusterId;
    private final AdaptiveElectionTimeout electionTimeout;
    private final LongPredicate maySendSnapshot;
    private final PeerAddressCheck addressCheck = new PeerAddressCheck(getRpcClient());
    private final Map<Endpoint, Ping> pings = new ConcurrentHashMap<>();

    /** The nodes that are being probed, and have not responded to any request since the probe began. */
    private final Map<Endpoint, Object> suspects = new ConcurrentHashMap<>();

    /** A pending ping, and the deadline until which callers wait for it. */
    private record Ping(FutureTask<Object> answer, long awaitedUntil) {}

    PeerRpcClient(Duration maxWait, PeerNodeOptions options) {
        super(new com.alipay.remoting.rpc.RpcClient());
        this.maxWait = maxWait.toNanos();
        electionTimeout = options.electionTimeout();
        maySendSnapshot = options::maySendSnapshot;
        clusterId = options::clusterId;
    }

    @Override
    public Object invokeSync(Endpoint node, Object request, @Nullable InvokeContext context, long timeoutMs)
            throws InterruptedException, RemotingException {
        if (!(request instanceof PingRequest)) {
            return super.invokeSync(node, request, context, timeoutMs);
        }
        Ping ping = pings.compute(
                node,
                (same, earlier) -> earlier != null && !earlier.answer().isDone()
                        ? earlier
                        : begin(new FutureTask<>(() -> super.invokeSync(node, request, context, timeoutMs))));
        try {
            return ping.answer().get(ping.awaitedUntil() - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw new RemotingException(e.getCause());
        } catch (TimeoutException e) {
            throw new RemotingException("The node has not responded yet. node=" + node, e);
        }
    }

    @Override
    public void invokeAsync(
            Endpoint node, Object request, @Nullable InvokeContext context, InvokeCallback callback, long timeoutMs)
            throws InterruptedException, RemotingException {
        if (request instanceof InstallSnapshotRequest install) {
            // The caller holds a lock that heartbeats need, so it must not wait for the disk.
            DaemonThreads.start(
                    "locker-snapshot-check", () -> sendIfIntact(node, install, context, callback, timeoutMs));
        } else {
            send(node, request, context, callback, timeoutMs);
        }
    }

    /** SOFAJRaft tries again after a failure, with the snapshot that is then the latest. */
    private void sendIfIntact(
            Endpoint node,
            InstallSnapshotRequest request,
            @Nullable InvokeContext context,
            InvokeCallback callback,
            long timeoutMs) {
        try {
            if (!maySendSnapshot.test(request.getMeta().getLastIncludedIndex())) {
                throw new RemotingException("The snapshot is damaged.");
            }
            send(node, request, context, callback, timeoutMs);
        } catch (RemotingException | RuntimeException e) {
            callback.complete(null, e);
        } catch (InterruptedException e) {
            callback.complete(null, e);
            Thread.currentThread().interrupt();
        }
    }

    private void send(
            Endpoint node, Object request, @Nullable InvokeContext context, InvokeCallback callback, long timeoutMs)
            throws InterruptedException, RemotingException {
        try {
            Runnable responded = () -> {};
            long limit = timeoutMs;
            if (request instanceof RequestVoteRequest vote && !vote.getPreVote()) {
                responded = electionTimeout.startVote();
                limit = electionTimeout.maxVoteMillis();
            } else if (isHeartbeatOrVote(request)) {
                // SOFAJRaft would discard a heartbeat's response after half of the configured timeout.
                responded = electionTimeout.startRoundTrip();
                limit = electionTimeout.maxMillis();
            }
            Object identified = PeerCall.withClusterId(request, clusterId.get());
            super.invokeAsync(node, identified, context, observed(node, responded, callback), limit);
        } catch (RemotingException e) {
            discardDeadPools();
            throw e;
        }
    }

    private static boolean isHeartbeatOrVote(Object request) {
        return request instanceof RequestVoteRequest
                || (request instanceof AppendEntriesRequest append
                        && append.getEntriesCount() == 0
                        && !append.hasData());
    }

    /**
     * Closes the connection to a node unless the node responds to a ping, which needs neither its disk nor its lock.
     * After a partition, TCP may wait as long again before it retransmits, whereas a new connection works at once.
     */
    private void probe(Endpoint node) {
        Object probe = new Object();
        if (!super.checkConnection(node, false) || suspects.putIfAbsent(node, probe) != null) {
            return;
        }
        InvokeCallback verdict = (response, failure) -> {
            if (suspects.remove(node, probe) && failure instanceof InvokeTimeoutException) {
                closeConnection(node);
            }
        };
        try {
            PingRequest ping = PingRequest.newBuilder().setSendTimestamp(0).build();
            super.invokeAsync(node, ping, null, verdict, electionTimeout.maxMillis());
        } catch (RemotingException e) {
            suspects.remove(node, probe);
        } catch (InterruptedException e) {
            suspects.remove(node, probe);
            Thread.currentThread().interrupt();
        }
    }

    private InvokeCallback observed(Endpoint node, Runnable responded, InvokeCallback callback) {
        return new InvokeCallback() {
            @Override
            public void complete(@Nullable Object response, @Nullable Throwable failure) {
                if (failure == null) {
                    suspects.remove(node);
                    responded.run();
                } else if (failure instanceof InvokeTimeoutException) {
                    probe(node);
                }
                if (!(response instanceof AppendEntriesResponse append && append.getSuccess())) {
                    addressCheck.request(node); // only a follower's acknowledgement shows that the right node responds
                }
                callback.complete(response, failure);
            }

            @Override
            public @Nullable Executor executor() {
                return callback.executor();
            }
        };
    }

    @Override
    public boolean checkConnection(Endpoint node) {
        return checkConnection(node, false);
    }

    @Override
    public boolean checkConnection(Endpoint node, boolean createIfAbsent) {
        boolean usable = super.checkConnection(node, createIfAbsent);
        if (!usable) {
            discardDeadPools();
        }
        return usable;
    }

    /**
     * Lets the next request connect again to each node whose connections are all closed.
     *
     * <p>Bolt connects only if it has no pool for a node, and removes the pool when its connection closes. It misses a
     * connection that closes before it is in the pool, and then keeps the useless pool for ten minutes. That happens if
     * a proxy accepts the connection for a node that is down, or if the node stops just after it has accepted.
     */
    private void discardDeadPools() {
        if (getRpcClient().getConnectionManager() instanceof DefaultConnectionManager manager) {
            manager.getConnPools().values().removeIf(PeerRpcClient::isDead);
        }
    }

    private static boolean isDead(Future<ConnectionPool> creation) {
        if (!creation.isDone()) {
            return false;
        }
        try {
            ConnectionPool pool = creation.get();
            return pool.isAsyncCreationDone() && pool.getAll().stream().noneMatch(Connection::isFine);
        } catch (ExecutionException e) {
            return false; // Bolt removes a pool that it could not create
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private Ping begin(FutureTask<Object> answer) {
        DaemonThreads.start("locker-peer-connect", answer);
        return new Ping(answer, System.nanoTime() + maxWait);
    }
}
