package io.locker.server.raft.transport;

import com.alipay.remoting.Connection;
import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.ProtobufMsgFactory;
import com.alipay.sofa.jraft.rpc.RpcRequests.PingRequest;
import com.alipay.sofa.jraft.util.Endpoint;
import io.locker.testkit.Await;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each test starts with a pool whose only connection was closed before Bolt added it. */
final class PeerRpcClientTest {
    private final PeerRpcClient client =
            new PeerRpcClient(Duration.ofMillis(100), new PeerNodeOptions(Optional.empty()));
    private ServerSocket listening;
    private Endpoint peer;

    @BeforeAll
    static void registerSerializers() {
        ProtobufMsgFactory.load();
    }

    @BeforeEach
    void addAClosedConnection() throws IOException {
        listening = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        peer = new Endpoint(listening.getInetAddress().getHostAddress(), listening.getLocalPort());
        client.init(new RpcOptions());
        EmbeddedChannel channel = new EmbeddedChannel();
        channel.finish();
        client.getRpcClient().getConnectionManager().add(new Connection(channel), peer.toString());
    }

    @AfterEach
    void close() throws IOException {
        client.shutdown();
        listening.close();
    }

    @Test
    void aLeaderReconnectsAfterAConnectionClosedAtOnce() {
        Await.until("the client is connected", () -> client.checkConnection(peer, true));
    }

    @Test
    void aStatusQueryReconnectsAfterAConnectionClosedAtOnce() {
        PingRequest request = PingRequest.newBuilder().setSendTimestamp(0).build();

        Await.until("the request is sent", () -> {
            try {
                client.invokeAsync(peer, request, (result, failure) -> {}, 1_000);
                return true;
            } catch (RemotingException | InterruptedException e) {
                return false;
            }
        });
    }
}
