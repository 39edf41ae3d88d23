package io.locker.remote;

import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufAllocator;
import io.grpc.netty.shaded.io.netty.buffer.UnpooledByteBufAllocator;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.PreferHeapByteBufAllocator;
import io.grpc.netty.shaded.io.netty.channel.nio.NioEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import io.locker.api.BackendUnavailableException;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.tls.TlsOptions;
import io.locker.spi.HostPort;
import java.net.InetSocketAddress;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Creates the channels of one backend. A single thread serves them all; it only relays messages, and must not block.
 */
final class RemoteChannelFactory implements AutoCloseable {
    /** Large, because one response can contain the state of all claims of a session. */
    private static final int LONGEST_MESSAGE = 64 << 20;

    private static final int LONGEST_CONNECT_MILLIS = 10_000;
    private static final long CLOSE_SECONDS = 1;

    /** Small messages need no pool, and Netty's pools would load the JDK's Flight Recorder. */
    private static final ByteBufAllocator BUFFERS = new PreferHeapByteBufAllocator(UnpooledByteBufAllocator.DEFAULT);

    /** An event loop type that also exists in Netty 4.1, which the gRPC of Spring Boot 4.1 contains. */
    @SuppressWarnings("deprecation")
    private final EventLoopGroup loop = new NioEventLoopGroup(1, DaemonThreads.factory("locker-remote"));

    private final @Nullable TlsOptions security;

    RemoteChannelFactory(@Nullable TlsOptions security) {
        this.security = security;
    }

    /** Makes a channel to one node, which connects when it is first used. */
    ManagedChannel channel(HostPort node, InetSocketAddress found) {
        NettyChannelBuilder builder = NettyChannelBuilder.forAddress(found)
                .overrideAuthority(node.toString())
                .eventLoopGroup(loop)
                .channelType(NioSocketChannel.class)
                .withOption(ChannelOption.ALLOCATOR, BUFFERS)
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, LONGEST_CONNECT_MILLIS)
                .directExecutor()
                .maxInboundMessageSize(LONGEST_MESSAGE)
                .disableRetry()
                .disableServiceConfigLookUp();
        // With TLS, the node's certificate must match the host name or IP address given in the address.
        return (security == null ? builder.usePlaintext() : builder.sslContext(context(security))).build();
    }

    private static SslContext context(TlsOptions options) {
        TlsOptions.Loaded files = options.load();
        SslContextBuilder builder = SslContextBuilder.forClient().protocols("TLSv1.3", "TLSv1.2");
        files.trustManagers().ifPresent(builder::trustManager);
        files.keyManagers().ifPresent(builder::keyManager);
        try {
            return GrpcSslContexts.configure(builder, SslProvider.JDK).build();
        } catch (SSLException e) {
            throw BackendUnavailableException.lasting(
                    "TLS cannot be set up with these certificates. " + options + " detail=" + e.getMessage(), e);
        }
    }

    /** Runs a short task on the I/O thread; does nothing after this factory is closed. */
    void later(Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException e) {
            // The factory is closed.
        }
    }

    @Override
    public void close() {
        loop.shutdownGracefully(0, CLOSE_SECONDS, TimeUnit.SECONDS)
                .awaitUninterruptibly(CLOSE_SECONDS, TimeUnit.SECONDS);
    }
}
