package io.locker.etcd;

import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.bootstrap.Bootstrap;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufAllocator;
import io.grpc.netty.shaded.io.netty.buffer.UnpooledByteBufAllocator;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFutureListener;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.PreferHeapByteBufAllocator;
import io.grpc.netty.shaded.io.netty.channel.nio.NioEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolConfig;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.netty.shaded.io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.grpc.netty.shaded.io.netty.handler.ssl.JdkSslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.hosts.HostAddress;
import io.locker.internal.tls.TlsOptions;
import io.locker.spi.HostPort;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/** Creates the gRPC channels and the sockets of one client. They share one thread that nothing may block. */
final class EtcdChannelFactory implements AutoCloseable {
    /** A fixed window spares the pings with which gRPC would tune it. */
    private static final int WINDOW_BYTES = 4 << 20;

    private static final long CLOSE_SECONDS = 1;

    /** Small messages need no pool, and Netty's pools would load the JDK's Flight Recorder. */
    private static final ByteBufAllocator BUFFERS = new PreferHeapByteBufAllocator(UnpooledByteBufAllocator.DEFAULT);

    private final @Nullable TlsOptions tls;
    private final EventLoopGroup loop;

    /** The event loop is of the kind that Netty 4.1 has too, which some supported versions of gRPC contain. */
    @SuppressWarnings("deprecation")
    EtcdChannelFactory(@Nullable TlsOptions tls) {
        if (tls != null) {
            tls.load(); // An unusable file must not look like a network failure.
        }
        this.tls = tls;
        loop = new NioEventLoopGroup(1, DaemonThreads.factory("locker-etcd"));
    }

    /** Returns a channel that has not connected yet, with the current contents of the files for TLS. */
    ManagedChannel create(HostAddress member) {
        NettyChannelBuilder builder = builderFor(member)
                .eventLoopGroup(loop)
                .channelType(NioSocketChannel.class)
                .withOption(ChannelOption.ALLOCATOR, BUFFERS)
                .directExecutor()
                .proxyDetector(address -> null)
                .maxInboundMessageSize(EtcdConnection.MAX_RESPONSE_BYTES)
                .flowControlWindow(WINDOW_BYTES)
                .disableRetry()
                .disableServiceConfigLookUp();
        return (tls == null
                        ? builder.usePlaintext()
                        : builder.sslContext(withHttp2(tls.load().context())))
                .build();
    }

    URI uriOf(HostAddress member) {
        return URI.create((tls == null ? "http://" : "https://") + member.name());
    }

    private static NettyChannelBuilder builderFor(HostAddress member) {
        HostPort name = member.name();
        return member.ip() == null
                ? NettyChannelBuilder.forAddress(name.host(), name.port())
                : NettyChannelBuilder.forAddress(member.socketAddress()).overrideAuthority(name.toString());
    }

    /** Returns a source of sockets to a member, with the current contents of the files for TLS. */
    Supplier<CompletableFuture<Channel>> sockets(HostAddress member) {
        SSLContext context = tls == null ? null : tls.load().context();
        // Looking up the host blocks, so neither the caller nor the I/O thread does it.
        return () -> CompletableFuture.supplyAsync(
                        member::socketAddress, task -> DaemonThreads.start("locker-etcd-lookup", task))
                .thenCompose(address -> connect(address, member, context));
    }

    private CompletableFuture<Channel> connect(
            InetSocketAddress address, HostAddress member, @Nullable SSLContext context) {
        CompletableFuture<Channel> connected = new CompletableFuture<>();
        var _ = new Bootstrap()
                .group(loop)
                .channel(NioSocketChannel.class)
                .disableResolver()
                .handler(context == null ? new ChannelInboundHandlerAdapter() : tlsHandler(context, member))
                .connect(address)
                .addListener((ChannelFutureListener) attempt -> {
                    if (attempt.isSuccess()) {
                        connected.complete(attempt.channel());
                    } else {
                        connected.completeExceptionally(attempt.cause());
                    }
                });
        return connected;
    }

    private static SslHandler tlsHandler(SSLContext context, HostAddress member) {
        SSLEngine engine =
                context.createSSLEngine(member.name().host(), member.name().port());
        engine.setUseClientMode(true);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        engine.setSSLParameters(parameters);
        SslHandler handler = new SslHandler(engine);
        handler.setHandshakeTimeoutMillis(0); // The caller has a deadline.
        return handler;
    }

    /** Wraps the JDK's context, so that its system properties and its defaults apply. gRPC verifies the host name. */
    private static SslContext withHttp2(SSLContext context) {
        SSLParameters defaults = context.getDefaultSSLParameters();
        ApplicationProtocolConfig http2 = new ApplicationProtocolConfig(
                ApplicationProtocolConfig.Protocol.ALPN,
                ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                "h2");
        return new JdkSslContext(
                context,
                /* isClient= */ true,
                List.of(defaults.getCipherSuites()),
                IdentityCipherSuiteFilter.INSTANCE,
                http2,
                ClientAuth.NONE,
                defaults.getProtocols(),
                /* startTls= */ false);
    }

    /** Closes the sockets of all channels, and ends the thread. */
    @Override
    public void close() {
        loop.shutdownGracefully(0, CLOSE_SECONDS, TimeUnit.SECONDS)
                .awaitUninterruptibly(CLOSE_SECONDS, TimeUnit.SECONDS);
    }
}
