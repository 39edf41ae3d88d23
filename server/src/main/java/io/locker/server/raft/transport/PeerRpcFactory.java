package io.locker.server.raft.transport;

import com.alipay.remoting.config.BoltClientOption;
import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.impl.BoltRaftRpcFactory;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcClient;
import com.alipay.sofa.jraft.util.SPI;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A factory for the RPC clients that connect a node to its peers, with TLS if the node's options require it. Loaded by
 * SOFAJRaft's service loader.
 */
@SPI(priority = 1)
public final class PeerRpcFactory extends BoltRaftRpcFactory {

    /** A vote request waits for a new connection for the election timeout divided by this number. */
    private static final int CONNECT_WAIT_DIVISOR = 5;

    /** Creates the factory. Called by SOFAJRaft. */
    public PeerRpcFactory() {}

    private record NodeConfig(PeerNodeOptions options) implements ConfigHelper<RpcClient> {
        @Override
        public void config(RpcClient client) {
            options.tls()
                    .ifPresent(tls -> ((BoltRpcClient) client)
                            .getRpcClient()
                            .option(BoltClientOption.EXTENDED_NETTY_CHANNEL_HANDLER, PeerTls.out(tls)));
        }
    }

    @Override
    public ConfigHelper<RpcClient> defaultJRaftClientConfigHelper(RpcOptions options) {
        return options instanceof PeerNodeOptions node ? new NodeConfig(node) : client -> {};
    }

    @Override
    public RpcClient createRpcClient(@Nullable ConfigHelper<RpcClient> helper) {
        if (!(helper instanceof NodeConfig node)) {
            return super.createRpcClient(helper);
        }
        Duration maxWait = Duration.ofMillis(node.options().getElectionTimeoutMs() / CONNECT_WAIT_DIVISOR);
        RpcClient client = new PeerRpcClient(maxWait, node.options());
        node.config(client);
        return client;
    }
}
