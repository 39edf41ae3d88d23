package io.locker.server.raft.transport;

import com.alipay.remoting.config.BoltServerOption;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.rpc.RaftRpcServerFactory;
import com.alipay.sofa.jraft.rpc.RpcProcessor;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcServer;
import com.alipay.sofa.jraft.rpc.impl.ConnectionClosedEventListener;
import com.alipay.sofa.jraft.rpc.impl.cli.GetPeersRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.AppendEntriesRequestProcessor;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.server.log.LogException;
import io.locker.server.tls.ReloadingTls;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * SOFAJRaft's server for other nodes, with different handling of closed connections. SOFAJRaft would discard its state
 * for that node, and wait up to 15 seconds for an entry in progress. It would do so while holding a lock that both this
 * entry and the next leader's first entry need, leaving the cluster without a leader. This server keeps that state
 * until shutdown; there is one per peer, which is reused when the peer reconnects.
 */
public final class PeerServer extends BoltRpcServer {
    private static final int ATTEMPTS = 20;
    private static final long PAUSE = 100_000_000L;

    private final List<AppendEntriesRequestProcessor> takers = new ArrayList<>();
    private final PeerId self;
    private final PeerCallFilter.Checks checks;
    private final IncomingConnections connections;
    private volatile Consumer<AppendEntriesRequest> appendListener = request -> {};

    PeerServer(
            com.alipay.remoting.rpc.RpcServer server,
            PeerId self,
            Optional<ReloadingTls> tls,
            PeerCallFilter.Checks checks) {
        super(server);
        this.self = self;
        this.checks = checks;
        connections = new IncomingConnections(tls);
        server.option(BoltServerOption.EXTENDED_NETTY_CHANNEL_HANDLER, connections);
    }

    /**
     * Opens the peer port, allowing for a recently stopped node that releases it late.
     *
     * @param at the host name or IP address to listen on
     * @param responder answers the status queries of other nodes
     * @param checks decide which calls to accept
     * @throws LogException if the port cannot be opened
     */
    public static PeerServer open(
            PeerId self, String at, PeerNodeOptions options, RpcProcessor<?> responder, PeerCallFilter.Checks checks) {
        RuntimeException last = null;
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            // A server from SOFAJRaft's factory would listen on all addresses of the machine.
            PeerServer server = new PeerServer(
                    new com.alipay.remoting.rpc.RpcServer(at, self.getPort(), true), self, options.tls(), checks);
            RaftRpcServerFactory.addRaftRequestProcessors(server);
            server.registerProcessor(responder);
            try {
                if (server.init(null)) {
                    return server;
                }
            } catch (RuntimeException e) {
                last = e;
            }
            LockSupport.parkNanos(PAUSE);
        }
        throw new LogException(
                "The port for other nodes cannot be opened. port=" + self.getPort() + " listen=" + at, last);
    }

    /** SOFAJRaft's remote commands are disabled, so one of its message types is free for status queries. */
    @Override
    @SuppressWarnings("rawtypes") // the overridden method uses the raw type
    public void registerProcessor(RpcProcessor processor) {
        if (!(processor instanceof GetPeersRequestProcessor)) {
            RpcProcessor<?> engine = processor;
            super.registerProcessor(new PeerCallFilter<>(engine, self, checks, this::accepted));
        }
    }

    /** Sets the listener for the accepted entries and heartbeats of leaders. It must not block. */
    public void onAppend(Consumer<AppendEntriesRequest> listener) {
        appendListener = listener;
    }

    private void accepted(Object request) {
        if (request instanceof AppendEntriesRequest append) {
            appendListener.accept(append);
        }
    }

    @Override
    public void registerConnectionClosedEventListener(ConnectionClosedEventListener listener) {
        if (listener instanceof AppendEntriesRequestProcessor taker) {
            takers.add(taker);
        } else {
            super.registerConnectionClosedEventListener(listener);
        }
    }

    @Override
    public void shutdown() {
        super.shutdown();
        connections.close();
        // Use a separate thread: this waits for entries in progress, which a failed node may never finish.
        DaemonThreads.start("locker-peers-end", () -> takers.forEach(AppendEntriesRequestProcessor::destroy));
    }
}
