package io.locker.server.grpc;

import io.grpc.Context;
import io.grpc.Server;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioServerSocketChannel;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import io.grpc.netty.shaded.io.netty.util.concurrent.Future;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.locker.api.BackendUnavailableException;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.server.access.ClientAuthenticator;
import io.locker.server.engine.ConnectionAcceptor;
import io.locker.server.engine.NodeAdministration;
import io.locker.server.tls.ReloadingTls;
import io.locker.wire.proto.LocksGrpc;
import io.locker.wire.proto.Proto;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The gRPC endpoint of a node, which serves streams, unary calls, health checks and reflection. */
public final class GrpcEndpoint implements AutoCloseable {
    private static final Duration PING_AFTER = Duration.ofSeconds(10);
    private static final Duration PONG_WITHIN = Duration.ofSeconds(5);
    private static final Duration HANDSHAKE_WITHIN = Duration.ofSeconds(10);
    private static final Duration SHORTEST_PING = Duration.ofMillis(500);
    /** The maximum wait for a leader. After that a client should try another node, as this one may be partitioned. */
    private static final Duration MAX_LEADER_WAIT = Duration.ofSeconds(1);

    private final Settings settings;
    private final NodeAdministration node;
    private final EventLoopGroup accepting = loops(1, "locker-grpc-accept");
    private final EventLoopGroup serving;
    private final ExecutorService aside = Executors.newSingleThreadExecutor(DaemonThreads.factory("locker-grpc-aside"));
    private final HealthStatusManager health = new HealthStatusManager();
    private final Set<ClientStream> streams = ConcurrentHashMap.newKeySet();
    private final Server server;
    private volatile boolean stopping;

    /**
     * The settings of the endpoint.
     *
     * @param address the address to listen on; port 0 selects a free port
     * @param clients the client addresses of the nodes, for redirecting clients to the leader
     * @param threads the number of threads that serve connections
     * @param tls the certificates; empty for plaintext
     */
    public record Settings(
            InetSocketAddress address,
            NodeDirectory clients,
            int threads,
            EndpointLimits limits,
            Optional<ReloadingTls> tls) {}

    /**
     * The information about nodes that clients receive.
     *
     * @param server a readable description of this node
     * @param addresses a function that returns the client address of a node by its name, or null if unknown
     */
    public record NodeDirectory(String server, Function<String, @Nullable String> addresses) {}

    /** The components that the endpoint exposes. {@code space} returns the latest measurement, without blocking. */
    public record ServedNode(ClientAuthenticator admission, NodeAdministration node, Supplier<Space> space) {}

    /**
     * The space of a node, in bytes. A number is zero if it is unknown.
     *
     * @param diskFree the usable space on the data directory's file system
     * @param table the memory of the lock table, which only the leader measures
     * @param tableLimit the memory above which the leader refuses new sessions and claims
     */
    public record Space(long diskFree, long diskSize, long table, long tableLimit, Disk disk) {}

    /**
     * The disk that has a node's data directory.
     *
     * @param fileSystem the type of its file system; empty if the node does not report its disk
     * @param fsyncRunningMillis the age of the write in progress; zero if there is none
     */
    public record Disk(String fileSystem, long fsyncRunningMillis) {}

    private GrpcEndpoint(ServedNode behind, Settings settings) {
        this.settings = settings;
        node = behind.node();
        serving = loops(settings.threads(), "locker-grpc");
        NettyServerBuilder builder = NettyServerBuilder.forAddress(settings.address())
                .bossEventLoopGroup(accepting)
                .workerEventLoopGroup(serving)
                .channelFactory(
                        settings.tls().isPresent() ? PlainTextRefusal::serverChannel : NioServerSocketChannel::new)
                // No handler blocks.
                .directExecutor()
                // gRPC rejects a message above this size without reading it, and without a useful reason.
                .maxInboundMessageSize(2 * settings.limits().frameBytes())
                .maxConcurrentCallsPerConnection(settings.limits().streams())
                .keepAliveTime(PING_AFTER.toNanos(), TimeUnit.NANOSECONDS)
                .keepAliveTimeout(PONG_WITHIN.toNanos(), TimeUnit.NANOSECONDS)
                .permitKeepAliveTime(SHORTEST_PING.toNanos(), TimeUnit.NANOSECONDS)
                .permitKeepAliveWithoutCalls(true)
                .handshakeTimeout(HANDSHAKE_WITHIN.toNanos(), TimeUnit.NANOSECONDS);
        settings.tls().ifPresent(tls -> builder.sslContext(new GrpcTls(tls)));
        server = addServices(builder, behind).build();
    }

    private NettyServerBuilder addServices(NettyServerBuilder builder, ServedNode behind) {
        ConnectionAcceptor entrance = sink ->
                behind.admission().admit(CredentialsInterceptor.credentials()).connect(sink);
        return builder.intercept(new CredentialsInterceptor())
                .intercept(new ClusterIdInterceptor(node))
                .addService(new SessionService(entrance))
                .addService(new AdministrationService(entrance, this))
                .addService(new ClusterService(behind, this))
                .addService(health.getHealthService())
                .addService(ProtoReflectionServiceV1.newInstance());
    }

    /**
     * Starts the endpoint. Its health is {@code NOT_SERVING} until {@link #serving} changes it. The caller closes it.
     *
     * @throws BackendUnavailableException if the endpoint cannot listen on the configured address
     */
    public static GrpcEndpoint start(ServedNode behind, Settings settings) {
        GrpcEndpoint endpoint = new GrpcEndpoint(behind, settings);
        endpoint.serving(false);
        try {
            endpoint.server.start();
        } catch (IOException e) {
            endpoint.close();
            throw new BackendUnavailableException(
                    "The server cannot listen for gRPC. address=" + settings.address() + " detail=" + e.getMessage(),
                    e);
        }
        return endpoint;
    }

    private static EventLoopGroup loops(int threads, String name) {
        return new MultiThreadIoEventLoopGroup(threads, thread(name), NioIoHandler.newFactory());
    }

    private static DefaultThreadFactory thread(String name) {
        return new DefaultThreadFactory(name, true);
    }

    /** Returns the port on which the endpoint listens. */
    public int port() {
        return server.getPort();
    }

    /** Sets the status that the health service reports: whether this node serves clients. */
    public void serving(boolean serves) {
        ServingStatus status = serves ? ServingStatus.SERVING : ServingStatus.NOT_SERVING;
        health.setStatus(HealthStatusManager.SERVICE_NAME_ALL_SERVICES, status);
        health.setStatus(LocksGrpc.SERVICE_NAME, status);
    }

    EndpointLimits limits() {
        return settings.limits();
    }

    String clusterId() {
        return node.clusterId().id();
    }

    String server() {
        return settings.clients().server();
    }

    /** Returns the client addresses of those nodes for which they are known. */
    Map<String, String> addresses(List<String> nodes) {
        Map<String, String> known = new HashMap<>();
        for (String name : nodes) {
            String address = settings.clients().addresses().apply(name);
            if (address != null) {
                known.put(name, address);
            }
        }
        return known;
    }

    /** Returns the error for a client that reaches a node that does not serve. */
    StatusRuntimeException elsewhere(String why, Optional<String> leader) {
        return GrpcErrors.elsewhere(why, leader.map(settings.clients().addresses()));
    }

    /** Runs a task on a separate thread, because it must not run on a thread that delivers messages. */
    void aside(Runnable task) {
        try {
            aside.execute(task);
        } catch (RejectedExecutionException e) {
            // The endpoint is closed, so the calling thread may run the task itself.
            task.run();
        }
    }

    /** Runs a retry once this node serves or knows the leader, or when the wait times out. */
    void hold(Duration atMost, Runnable again) {
        Duration time = atMost.compareTo(MAX_LEADER_WAIT) < 0 ? atMost : MAX_LEADER_WAIT;
        CompletableFuture<Void> _ = node.settled()
                .completeOnTimeout(null, time.toNanos(), TimeUnit.NANOSECONDS)
                .thenRunAsync(Context.current().wrap(again), this::aside);
    }

    void entered(ClientStream stream) {
        streams.add(stream);
        if (stopping) {
            stream.end(stops(), Optional.empty());
        }
    }

    private static BackendUnavailableException stops() {
        return new BackendUnavailableException("This node is stopping.", null);
    }

    void left(ClientStream stream) {
        streams.remove(stream);
    }

    /** The gRPC service for session streams. */
    private final class SessionService extends LocksGrpc.LocksImplBase {
        private final ConnectionAcceptor acceptor;

        SessionService(ConnectionAcceptor acceptor) {
            this.acceptor = acceptor;
        }

        @Override
        public StreamObserver<Proto.Calls> session(StreamObserver<Proto.Words> client) {
            ClientStream stream = new ClientStream((ServerCallStreamObserver<Proto.Words>) client, GrpcEndpoint.this);
            stream.begin(acceptor, CredentialsInterceptor.maxWait());
            return stream;
        }
    }

    /**
     * Stops the endpoint: refuses new clients, disconnects the current ones, and waits until they are gone.
     *
     * @param grace the maximum wait
     * @param leader the name of the node to which clients are redirected; empty if unknown
     */
    public void stop(Duration grace, Optional<String> leader) {
        stopping = true;
        health.enterTerminalState();
        server.shutdown();
        streams.forEach(stream -> stream.end(stops(), leader));
        boolean interrupted = false;
        try {
            server.awaitTermination(grace.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            interrupted = true;
        }
        close();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Stops the endpoint immediately. A second call does nothing. */
    @Override
    public void close() {
        stopping = true;
        server.shutdownNow();
        Future<?> accepted = accepting.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        Future<?> served = serving.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        // The port stays bound until then, so a node that restarts immediately could not listen.
        accepted.awaitUninterruptibly(2, TimeUnit.SECONDS);
        served.awaitUninterruptibly(2, TimeUnit.SECONDS);
        aside.shutdown();
    }
}
