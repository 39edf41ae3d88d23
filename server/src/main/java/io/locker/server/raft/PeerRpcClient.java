package io.locker.server.raft;

import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.rpc.InvokeContext;
import com.alipay.sofa.jraft.rpc.RpcRequests.PingRequest;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcClient;
import com.alipay.sofa.jraft.util.Endpoint;
import io.locker.internal.DaemonThreads;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * SOFAJRaft's client for other nodes, which connects in the background.
 *
 * <p>SOFAJRaft connects by a ping, under the node's lock, to one node after the other. A ping to a machine that is
 * switched off takes longer than a vote may, so the candidate would give up before it had asked the living nodes.
 */
final class PeerRpcClient extends BoltRpcClient {
    private final long maxWait;
    private final Map<Endpoint, Ping> pings = new ConcurrentHashMap<>();

    /** A pending ping, and the deadline until which callers wait for it. */
    private record Ping(FutureTask<Object> answer, long awaitedUntil) {}

    PeerRpcClient(Duration maxWait) {
        super(new com.alipay.remoting.rpc.RpcClient());
        this.maxWait = maxWait.toNanos();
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

    private Ping begin(FutureTask<Object> answer) {
        DaemonThreads.start("locker-peer-connect", answer);
        return new Ping(answer, System.nanoTime() + maxWait);
    }
}
