package io.locker.server.http;

import io.locker.internal.concurrent.DaemonThreads;
import io.locker.server.tls.ReloadingTls;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLException;

/**
 * Opens connections from a follower to the leader's HTTP port.
 *
 * <p>With TLS, follower and leader identify each other by their peer certificates. A node has no authority with which
 * to verify the certificates that nodes present to clients.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the promise receives every outcome
final class LeaderConnector implements AutoCloseable {
    private static final int CONNECT_MILLIS = 5_000;

    private final HttpSettings settings;
    private final NodeController node;
    private final ClusterIdHeader clusterId;

    /** Resolves host names, which blocks. */
    private final ExecutorService resolver =
            Executors.newSingleThreadExecutor(DaemonThreads.factory("locker-http-resolver"));

    /** Thrown if the leader is reachable, but the nodes do not trust each other. */
    static final class HandshakeException extends SSLException {
        private static final long serialVersionUID = 1L;

        HandshakeException(Throwable cause) {
            super(cause);
        }
    }

    /** Closes the channel on an exception, which is how the waiting request learns of the failure. */
    private static final class CloseOnFailure extends ChannelInboundHandlerAdapter {
        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            context.close();
        }
    }

    LeaderConnector(HttpSettings settings, NodeController node, ClusterIdHeader clusterId) {
        this.settings = settings;
        this.node = node;
        this.clusterId = clusterId;
    }

    /** Returns the header that identifies the cluster of this node and its leader. */
    ClusterIdHeader clusterId() {
        return clusterId;
    }

    /** Returns whether requests can be forwarded. Those received over TLS go only to an authenticated node. */
    boolean canForward() {
        return settings.tls().isEmpty() || settings.peers().tls().isPresent();
    }

    /** Returns whether this node knows a leader other than the one at an origin such as {@code http://db-1:7421}. */
    CompletableFuture<Boolean> isDeposed(String origin) {
        return node.readStatus()
                .thenApply(status -> status.serves()
                        || status.leader()
                                .map(settings.peers().urls())
                                .filter(url -> !url.equals(origin))
                                .isPresent());
    }

    /** Connects to {@code host:port}. The channel reads and writes HTTP, and nothing has been sent on it. */
    Future<Channel> connect(String authority, EventLoop loop) {
        Promise<Channel> connected = loop.newPromise();
        CompletableFuture.runAsync(() -> connect(resolve(authority), loop, connected), resolver)
                .exceptionally(why -> {
                    connected.tryFailure(why);
                    return null;
                });
        return connected;
    }

    private static InetSocketAddress resolve(String authority) {
        return new InetSocketAddress(
                host(authority), Integer.parseInt(authority.substring(authority.lastIndexOf(':') + 1)));
    }

    private static String host(String authority) {
        return authority
                .substring(0, authority.lastIndexOf(':'))
                .replace("[", "")
                .replace("]", "");
    }

    private void connect(InetSocketAddress leader, EventLoop loop, Promise<Channel> connected) {
        if (leader.isUnresolved()) {
            connected.tryFailure(new UnknownHostException(leader.getHostString()));
            return;
        }
        ChannelFuture opening = new Bootstrap()
                .group(loop)
                .channel(NioSocketChannel.class)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
                .option(ChannelOption.TCP_NODELAY, true)
                .handler(new CloseOnFailure())
                .connect(leader);
        opening.addListener(opened -> {
            if (!opened.isSuccess()) {
                connected.tryFailure(opened.cause());
            } else if (settings.tls().isPresent()) {
                handshake(opening.channel(), leader, connected);
            } else {
                ready(opening.channel(), connected);
            }
        });
    }

    private void handshake(Channel channel, InetSocketAddress leader, Promise<Channel> connected) {
        ReloadingTls nodes = settings.peers().tls().orElseThrow();
        SslHandler tls = new SslHandler(nodes.clientEngine(leader.getHostString(), leader.getPort()));
        channel.writeAndFlush(Unpooled.wrappedBuffer(new byte[] {TlsSelector.NODE_MARK}));
        channel.pipeline().addFirst(tls);
        tls.handshakeFuture().addListener(done -> {
            if (done.isSuccess()) {
                ready(channel, connected);
            } else {
                channel.close();
                connected.tryFailure(new HandshakeException(done.cause()));
            }
        });
    }

    private static void ready(Channel channel, Promise<Channel> connected) {
        channel.pipeline().addLast(new HttpClientCodec());
        if (!connected.trySuccess(channel)) {
            channel.close();
        }
    }

    @Override
    public void close() {
        resolver.shutdown();
    }
}
