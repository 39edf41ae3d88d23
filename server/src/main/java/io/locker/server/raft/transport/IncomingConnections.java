package io.locker.server.raft.transport;

import com.alipay.remoting.ExtendedNettyChannelHandler;
import io.locker.server.tls.ReloadingTls;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.util.List;
import java.util.Optional;

/**
 * Adds TLS to the connections of the peer port, and ensures that none outlives the server.
 *
 * <p>Bolt's shutdown misses a connection that it has accepted but not yet recorded, and Bolt's threads serve it until
 * the process ends. The peer would keep calling the stopped node, and never reach one that restarts in this process.
 */
@ChannelHandler.Sharable
final class IncomingConnections extends ChannelInboundHandlerAdapter implements ExtendedNettyChannelHandler {
    private final ChannelGroup open = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, /* stayClosed= */ true);
    private final Optional<ReloadingTls> tls;

    IncomingConnections(Optional<ReloadingTls> tls) {
        this.tls = tls;
    }

    @Override
    public List<ChannelHandler> frontChannelHandlers() {
        return tls.map(PeerTls::in).map(first -> List.of(first, this)).orElse(List.of(this));
    }

    @Override
    public List<ChannelHandler> backChannelHandlers() {
        return List.of();
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        context.fireChannelActive();
        open.add(context.channel());
    }

    /** Closes all connections without waiting, and each later one before it is read. */
    void close() {
        var _ = open.close();
    }
}
