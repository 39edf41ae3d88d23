package io.locker.server.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.remoting.config.BoltOption;
import com.alipay.remoting.config.BoltServerOption;
import com.alipay.sofa.jraft.rpc.Connection;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcServer;
import com.alipay.sofa.jraft.rpc.impl.core.AppendEntriesRequestProcessor;
import io.locker.server.raft.node.PeerIds;
import io.locker.testkit.Await;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests when a peer's connection closes, and what then happens to SOFAJRaft's state for that peer. */
@Timeout(180)
final class PeerServerTest {
    private final List<String> told = new CopyOnWriteArrayList<>();
    private final int port = TestServers.freePort();
    private final com.alipay.remoting.rpc.RpcServer bolt =
            new com.alipay.remoting.rpc.RpcServer("127.0.0.1", port, true);

    /** A processor of entries that records the notifications it receives. */
    private final class Taker extends AppendEntriesRequestProcessor {
        Taker() {
            super(null);
        }

        @Override
        public void onClosed(String remote, Connection connection) {
            told.add("closed");
        }

        @Override
        public void destroy() {
            told.add("destroyed");
        }
    }

    private PeerServer peerServer(com.alipay.remoting.rpc.RpcServer transport) {
        return new PeerServer(
                transport,
                PeerIds.parse("127.0.0.1:" + port),
                Optional.empty(),
                new PeerCallFilter.Checks(caller -> true, (call, address) -> Verdict.ADMITTED));
    }

    private void connectAndLeave(BoltRpcServer server) throws IOException {
        server.registerConnectionClosedEventListener(new Taker());
        server.registerConnectionClosedEventListener((remote, connection) -> told.add("seen"));
        assertThat(server.init(null)).isTrue();
        try (Socket peer = new Socket(InetAddress.getLoopbackAddress(), port)) {
            assertThat(peer.isConnected()).isTrue();
        }
        Await.until("the end of the connection is seen", () -> told.contains("seen"));
    }

    @Test
    void thePeerStateIsKeptUntilShutdown() throws IOException {
        PeerServer server = peerServer(bolt);
        connectAndLeave(server);

        assertThat(told).containsExactly("seen");
        server.shutdown();

        Await.until("what belongs to peers has ended", () -> told.size() == 2);
        assertThat(told).containsExactly("seen", "destroyed");
    }

    /** A leader would keep such a connection, and never call the node that next listens on the port. */
    @Test
    void closesAConnectionThatItAcceptedAsItStopped() throws IOException {
        CompletableFuture<Void> accepted = new CompletableFuture<>();
        PeerServer server = peerServer(new com.alipay.remoting.rpc.RpcServer("127.0.0.1", port, true) {
            // Bolt reads this option after it has accepted a connection, and before it records it.
            @Override
            public <T> T option(BoltOption<T> option) {
                if (option.equals(BoltServerOption.EXTENDED_NETTY_CHANNEL_HANDLER)) {
                    accepted.complete(null);
                }
                return super.option(option);
            }
        });
        CompletableFuture<Void> stopped = accepted.thenRun(server::shutdown);
        assertThat(server.init(null)).isTrue();

        try (Socket peer = new Socket(InetAddress.getLoopbackAddress(), port)) {
            peer.setSoTimeout((int) Await.EVENTUALLY.toMillis());

            assertThat(peer.getInputStream().read()).as("the end of the stream").isEqualTo(-1);
        }
        assertThat(stopped).isCompleted();
    }

    @Test
    void sofaJRaftsOwnServerWouldDiscardThePeerState() throws IOException {
        BoltRpcServer server = new BoltRpcServer(bolt);
        connectAndLeave(server);

        server.shutdown();

        assertThat(told).containsExactly("closed", "seen");
    }
}
