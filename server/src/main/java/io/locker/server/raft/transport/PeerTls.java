package io.locker.server.raft.transport;

import com.alipay.remoting.ExtendedNettyChannelHandler;
import io.locker.server.tls.ReloadingTls;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import javax.net.ssl.SSLEngine;

/**
 * TLS between nodes, as the first handler of each of the transport's connections. The transport's own TLS settings are
 * unsuitable: they are global to the process, need the key in another file format, and do not verify the host name.
 */
final class PeerTls implements ExtendedNettyChannelHandler {
    private static final String NAME = "locker-tls";

    private final ChannelHandler front;

    private PeerTls(ChannelHandler front) {
        this.front = front;
    }

    /** Returns the handler for incoming connections. */
    static ChannelHandler in(ReloadingTls tls) {
        return new In(tls);
    }

    /** Returns the handler for outgoing connections. */
    static PeerTls out(ReloadingTls tls) {
        return new PeerTls(new Out(tls));
    }

    @Override
    public List<ChannelHandler> frontChannelHandlers() {
        return List.of(front);
    }

    @Override
    public List<ChannelHandler> backChannelHandlers() {
        return List.of();
    }

    /** Inserts the TLS handler directly after this handler. */
    private static void begin(ChannelHandlerContext at, SSLEngine engine) {
        at.pipeline().addAfter(at.name(), NAME, new SslHandler(engine));
    }

    @ChannelHandler.Sharable
    private static final class In extends ChannelDuplexHandler {
        private final ReloadingTls tls;

        In(ReloadingTls tls) {
            this.tls = tls;
        }

        @Override
        public void handlerAdded(ChannelHandlerContext at) {
            begin(at, tls.serverEngine());
        }
    }

    @ChannelHandler.Sharable
    private static final class Out extends ChannelDuplexHandler {
        private final ReloadingTls tls;

        Out(ReloadingTls tls) {
            this.tls = tls;
        }

        /** Starts TLS here, because only now is the host known whose certificate must be verified. */
        @Override
        public void connect(
                ChannelHandlerContext at, SocketAddress remote, SocketAddress local, ChannelPromise promise) {
            InetSocketAddress node = (InetSocketAddress) remote;
            begin(at, tls.clientEngine(node.getHostString(), node.getPort()));
            var _ = at.connect(remote, local, promise);
        }
    }
}
