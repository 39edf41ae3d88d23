package io.locker.redis;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.ClientOptions.DisconnectedBehavior;
import io.lettuce.core.RedisCredentialsProvider;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.SslOptions;
import io.lettuce.core.SslVerifyMode;
import io.lettuce.core.StaticCredentialsProvider;
import io.lettuce.core.TimeoutOptions;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.metrics.CommandLatencyRecorder;
import io.lettuce.core.protocol.ProtocolVersion;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.DefaultEventLoopGroupProvider;
import io.lettuce.core.resource.DnsResolvers;
import io.lettuce.core.resource.NettyCustomizer;
import io.lettuce.core.resource.SocketAddressResolver;
import io.lettuce.core.resource.ThreadFactoryProvider;
import io.locker.api.BackendUnavailableException;
import io.locker.internal.Credentials;
import io.locker.internal.DaemonThreads;
import io.locker.internal.HostRotation;
import io.locker.internal.TlsOptions;
import io.locker.redis.BrokenConnectionException.DeliveryStatus;
import io.locker.spi.HostPort;
import io.locker.spi.TimeSource;
import io.netty.channel.Channel;
import io.netty.resolver.DefaultAddressResolverGroup;
import io.netty.util.concurrent.DefaultEventExecutorGroup;
import java.io.File;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Connects to servers through Lettuce. Its threads belong to one backend, and end when that is closed. */
final class RedisConnector implements AutoCloseable {
    /** The name under which the server lists the connections. */
    private static final String CLIENT_NAME = "locker";

    private static final long CLOSE_SECONDS = 1;

    private static final ThreadFactoryProvider THREADS =
            pool -> DaemonThreads.factory("locker-redis-" + pool.replace("lettuce-", ""));

    private final @Nullable TlsOptions tls;
    private final RedisOptions overrides;
    private final Duration timeout;
    private final Map<HostPort, HostRotation<InetAddress>> ipAddresses = new ConcurrentHashMap<>();
    private final TimeSource time;
    /** One thread serves all connections, and does only I/O. */
    private final DefaultEventLoopGroupProvider loops = new DefaultEventLoopGroupProvider(1, THREADS);

    private final DefaultEventExecutorGroup aside = new DefaultEventExecutorGroup(1, THREADS.getThreadFactory("aside"));
    private final MaxClientsRefusalCounter clientLimit = new MaxClientsRefusalCounter();
    private final SilentConnectionCounter silence = new SilentConnectionCounter();
    private final LettuceTimer timer;
    private final ClientResources resources;
    private final AsyncOnlyLettuceClient client;

    /** What a connection is used for. */
    enum Purpose {
        REQUESTS,
        SUBSCRIPTION,
        SENTINEL
    }

    /** The credentials, database number and purpose of a connection. */
    record ConnectionRequest(Credentials login, int database, Purpose purpose) {}

    RedisConnector(@Nullable TlsOptions tls, RedisOptions overrides, Duration timeout, TimeSource time) {
        this.tls = tls;
        this.overrides = overrides;
        this.timeout = timeout;
        this.time = time;
        timer = new LettuceTimer(time);
        ClientOptions options = options();
        resources = ClientResources.builder()
                .eventLoopGroupProvider(loops)
                .threadFactoryProvider(THREADS)
                .eventExecutorGroup(aside)
                .timer(timer)
                .nettyCustomizer(new NettyCustomizer() {
                    @Override
                    public void afterChannelInitialized(Channel channel) {
                        clientLimit.afterChannelInitialized(channel);
                        silence.watch(channel);
                    }
                })
                .addressResolverGroup(DefaultAddressResolverGroup.INSTANCE)
                .socketAddressResolver(new ResolvedAddressLookup())
                .commandLatencyRecorder(CommandLatencyRecorder.disabled())
                .build();
        client = new AsyncOnlyLettuceClient(resources);
        client.setOptions(options);
    }

    /** Returns options under which no request is sent twice or late: a closed connection rejects all requests. */
    private ClientOptions options() {
        ClientOptions.Builder options = ClientOptions.builder()
                .autoReconnect(false)
                .disconnectedBehavior(DisconnectedBehavior.REJECT_COMMANDS)
                // Every version of Redis and Valkey and every proxy supports RESP2.
                .protocolVersion(ProtocolVersion.RESP2)
                // The reply to this PING reveals a server that is not Redis.
                .pingBeforeActivateConnection(true)
                // Each caller enforces its own deadline.
                .timeoutOptions(TimeoutOptions.create())
                .socketOptions(SocketOptions.builder()
                        .connectTimeout(timeout)
                        .tcpNoDelay(true)
                        .keepAlive(true)
                        .build());
        MaintenanceNotificationDisabler.disable(options);
        if (tls != null) {
            SslOptions given = overrides.ssl();
            options.sslOptions(given == null ? sslOptions(tls.load()) : given);
        }
        return options.build();
    }

    private static SslOptions sslOptions(TlsOptions.Loaded files) {
        SslOptions.Builder options = SslOptions.builder().jdkSslProvider();
        String ownKeys = System.getProperty("javax.net.ssl.keyStore");
        files.trustManagers().ifPresent(options::trustManager);
        files.keyManagers().ifPresent(options::keyManager);
        try {
            if (ownKeys != null && files.keyManagers().isEmpty()) {
                options.keyStoreType(System.getProperty("javax.net.ssl.keyStoreType", "PKCS12"));
                options.keystore(
                        new File(ownKeys),
                        System.getProperty("javax.net.ssl.keyStorePassword", "").toCharArray());
            }
        } catch (IllegalArgumentException e) {
            throw BackendUnavailableException.lasting(
                    "The key store in javax.net.ssl.keyStore cannot be read. file=" + ownKeys + " detail="
                            + e.getMessage(),
                    e);
        }
        return options.build();
    }

    /** Connects to one server, at whichever of its IP addresses responds. */
    RedisConnection connect(HostPort node, ConnectionRequest request, long deadline) {
        if (tls != null) {
            client.setOptions(options()); // The certificate files may have been renewed.
        }
        HostRotation.Round<InetAddress, BackendUnavailableException> round =
                resolve(node).round(deadline);
        while (round.next()) {
            ResolvedAddress address = address(node, round.host(), request, round.deadline());
            long silentBefore = silence.silentAt(address.found);
            try {
                RedisConnection connection = open(address, request.purpose() == Purpose.SUBSCRIPTION, round.deadline());
                round.succeeded();
                return connection;
            } catch (BrokenConnectionException e) {
                boolean wasSilent = silence.silentAt(address.found) > silentBefore;
                round.failed(
                        RedisErrors.notConnected(e, node, tls != null, wasSilent), HostRotation.Failure.UNREACHABLE);
            } catch (RedisErrorReplyException e) {
                throw RedisErrors.refused(e, node);
            }
        }
        throw round.error();
    }

    boolean hasCredentialsProvider() {
        return overrides.credentials(false) != null;
    }

    /** Resolves a host name. The order of its IP addresses is kept for as long as they stay the same. */
    private HostRotation<InetAddress> resolve(HostPort node) {
        try {
            List<InetAddress> found = List.of(InetAddress.getAllByName(node.host()));
            return ipAddresses.compute(
                    node,
                    (same, known) -> known != null && Set.copyOf(known.order()).equals(Set.copyOf(found))
                            ? known
                            : new HostRotation<>(found, time::nanos));
        } catch (UnknownHostException e) {
            throw RedisErrors.unreachable(e, node);
        }
    }

    private ResolvedAddress address(HostPort node, InetAddress number, ConnectionRequest request, long deadline) {
        Duration left = Duration.ofNanos(Math.max(TimeUnit.MILLISECONDS.toNanos(1), deadline - time.nanos()));
        ResolvedAddress address = new ResolvedAddress(node, number, left);
        address.setDatabase(request.database());
        address.setClientName(CLIENT_NAME);
        // Not all server versions know the command that reports the library's name and version.
        address.setLibraryName("");
        address.setLibraryVersion("");
        address.setSsl(tls != null);
        address.setVerifyPeer(SslVerifyMode.FULL);
        RedisCredentialsProvider provider = overrides.credentials(request.purpose() == Purpose.SENTINEL);
        String password = provider == null ? request.login().password() : null;
        if (provider != null) {
            address.setCredentialsProvider(provider);
        } else if (password != null) {
            String user = request.login().user();
            address.setCredentialsProvider(
                    new StaticCredentialsProvider(user.isEmpty() ? null : user, password.toCharArray()));
        }
        return address;
    }

    private RedisConnection open(ResolvedAddress address, boolean subscribes, long deadline)
            throws BrokenConnectionException, RedisErrorReplyException {
        long refusalsBefore = clientLimit.refusalsBy(address.found);
        CompletableFuture<? extends StatefulRedisConnection<byte[], byte[]>> opening = begin(address, subscribes);
        if (!time.await(deadline, opening)) {
            // Close the connection if it opens after the deadline.
            var unused = opening.thenCompose(StatefulRedisConnection::closeAsync);
            throw new BrokenConnectionException(
                    DeliveryStatus.NOT_SENT,
                    new TimeoutException("No connection was established within the request timeout."));
        }
        Throwable failure = opening.handle((done, failed) -> failed).join();
        if (failure == null) {
            return new RedisConnection(opening.join(), time);
        }
        RedisErrors.rethrowBug(failure);
        RedisErrorReplyException refusal = RedisErrors.refusal(failure);
        if (refusal != null) {
            throw refusal;
        }
        if (clientLimit.refusalsBy(address.found) > refusalsBefore) {
            throw new RedisErrorReplyException(RedisErrors.TOO_MANY_CLIENTS + " reached");
        }
        throw new BrokenConnectionException(DeliveryStatus.NOT_SENT, failure);
    }

    private CompletableFuture<? extends StatefulRedisConnection<byte[], byte[]>> begin(
            ResolvedAddress address, boolean subscribes) throws BrokenConnectionException {
        try {
            return subscribes
                    ? client.connectPubSubAsync(ByteArrayCodec.INSTANCE, address)
                            .toCompletableFuture()
                    : client.connectAsync(ByteArrayCodec.INSTANCE, address).toCompletableFuture();
        } catch (IllegalStateException | RejectedExecutionException e) {
            // Lettuce's threads have ended.
            throw new BrokenConnectionException(DeliveryStatus.NOT_SENT, e);
        }
    }

    /** Ends all connections and threads. */
    @Override
    public void close() {
        var unusedTimeouts = timer.stop();
        boolean unused = loops.shutdown(0, CLOSE_SECONDS, TimeUnit.SECONDS)
                .awaitUninterruptibly(CLOSE_SECONDS, TimeUnit.SECONDS);
        var unusedToo = resources.shutdown(0, CLOSE_SECONDS, TimeUnit.SECONDS);
        var unusedAsWell = aside.shutdownGracefully(0, CLOSE_SECONDS, TimeUnit.SECONDS);
    }

    /** An address whose host was already resolved, on a thread that may block. */
    private static final class ResolvedAddress extends RedisURI {
        private static final long serialVersionUID = 1L;

        private final InetSocketAddress found;

        ResolvedAddress(HostPort node, InetAddress number, Duration timeout) {
            super(node.host(), node.port(), timeout);
            found = new InetSocketAddress(number, node.port());
        }
    }

    /** Gives Lettuce the resolved address. */
    private static final class ResolvedAddressLookup extends SocketAddressResolver {
        ResolvedAddressLookup() {
            super(DnsResolvers.UNRESOLVED);
        }

        @Override
        public SocketAddress resolve(RedisURI address) {
            return address instanceof ResolvedAddress known ? known.found : super.resolve(address);
        }
    }
}
