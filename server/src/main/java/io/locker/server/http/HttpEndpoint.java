package io.locker.server.http;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.server.http.request.ApiRequestParser;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.timeout.WriteTimeoutHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** The HTTP endpoint of a node. */
@SuppressWarnings("FutureReturnValueIgnored") // a failed close needs no handling here
public final class HttpEndpoint implements AutoCloseable {
    private static final int THREADS = 2;
    private static final int ID_BYTES = 16;

    private final EventLoopGroup network = new MultiThreadIoEventLoopGroup(
            THREADS, new DefaultThreadFactory("locker-http", true), NioIoHandler.newFactory());
    private final ExecutorService helper =
            Executors.newSingleThreadExecutor(DaemonThreads.factory("locker-http-helper"));
    private final ChannelGroup channels = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, /* stayClosed= */ true);
    private final SharedConnectionContext shared;
    private final EngineConnectionCache connections;
    private final ConnectionAdmission admission;
    private final Optional<UiController> page;
    private final Channel listening;

    /** The components that all connections share. */
    private record SharedConnectionContext(
            RequestRouter front,
            ApiRequestParser reader,
            HttpSettings settings,
            HttpMetrics metrics,
            LeaderConnector leader)
            implements HttpConnection.HttpConnectionContext {}

    private HttpEndpoint(HttpSettings settings, HttpEndpointContext node, UiSettings ui) {
        HttpLimits limits = settings.limits();
        HttpMetrics metrics = new HttpMetrics();
        admission = new ConnectionAdmission(limits.counts().connections(), metrics, node.time(), helper);
        connections = new EngineConnectionCache(
                helper, limits.serving().call(), limits.counts().connections());
        NodeController views = new NodeController(node, settings.peers().urls(), metrics, helper);
        EngineLockSource allLocks = new EngineLockSource(ui.address(), connections, network.next(), node.engine());
        page = ui.mode() == UiSettings.Mode.OFF
                ? Optional.empty()
                : Optional.of(new UiController(ui, node, views, allLocks));
        RequestRouter front = new RequestRouter(
                node.admission(),
                connections,
                new ClaimController(limits.serving(), node.time(), node.engine()),
                views,
                page);
        shared = new SharedConnectionContext(
                front,
                new ApiRequestParser(randomIds()),
                settings,
                metrics,
                new LeaderConnector(settings, views, new ClusterIdHeader(node.engine(), node.time())));
        ChannelFuture bound = new ServerBootstrap()
                .group(network)
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_BACKLOG, 1_024)
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childOption(
                        ChannelOption.WRITE_BUFFER_WATER_MARK,
                        new WriteBufferWaterMark(
                                limits.patience().unread() / 2,
                                limits.patience().unread()))
                .childHandler(new Initializer())
                .bind(settings.listen())
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            close(network, helper);
            throw new BackendUnavailableException(
                    "The server cannot listen for HTTP. address=" + settings.listen() + " detail="
                            + bound.cause().getMessage(),
                    bound.cause());
        }
        listening = bound.channel();
        page.ifPresent(UiController::start);
    }

    /**
     * Starts the HTTP endpoint of a node, which may also serve the web page.
     *
     * @throws BackendUnavailableException if the port cannot be opened
     */
    public static HttpEndpoint start(HttpSettings settings, HttpEndpointContext node, UiSettings ui) {
        return new HttpEndpoint(settings, node, ui);
    }

    /** Returns a generator of unique random ids. */
    private static java.util.function.Supplier<String> randomIds() {
        SecureRandom random = new SecureRandom();
        return () -> {
            byte[] bytes = new byte[ID_BYTES];
            random.nextBytes(bytes);
            return HexFormat.of().formatHex(bytes);
        };
    }

    /** Returns the address on which the endpoint listens. */
    public InetSocketAddress address() {
        return (InetSocketAddress) listening.localAddress();
    }

    /** Stops listening and closes all connections. Holds remain until their leases expire. */
    @Override
    public void close() {
        listening.close().awaitUninterruptibly();
        page.ifPresent(UiController::close);
        connections.close();
        channels.close().awaitUninterruptibly();
        shared.leader().close();
        close(network, helper);
    }

    /** Returns the threads that serve the connections. For tests. */
    EventLoopGroup network() {
        return network;
    }

    private static void close(EventLoopGroup network, ExecutorService helper) {
        helper.shutdown();
        network.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }

    /** Builds the pipeline of a connection. */
    private final class Initializer extends ChannelInitializer<SocketChannel> {
        @Override
        protected void initChannel(SocketChannel channel) {
            HttpLimits limits = shared.settings().limits();
            channels.add(channel);
            HttpConnection connection = new HttpConnection(shared, channel);
            channel.pipeline()
                    .addLast(connection.watch())
                    .addLast(new WriteTimeoutHandler(limits.patience().write().toMillis(), TimeUnit.MILLISECONDS));
            shared.settings()
                    .tls()
                    .ifPresent(tls -> channel.pipeline()
                            .addLast(new TlsSelector(
                                    tls, shared.settings().peers().tls())));
            addDecoding(channel, limits);
            admission.admit(channel);
            channel.pipeline().addLast(connection);
        }
    }

    /** Adds the handlers that decode bytes into requests. */
    static void addDecoding(Channel channel, HttpLimits limits) {
        HttpLimits.Sizes sizes = limits.sizes();
        channel.pipeline()
                .addLast(new HttpServerCodec(new HttpDecoderConfig()
                        .setMaxInitialLineLength(sizes.line())
                        .setMaxHeaderSize(sizes.headers())))
                .addLast(new BoundedBodyAggregator(sizes.body()));
    }
}
