package io.locker.server;

import io.locker.api.NotPermittedException;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.server.access.Administrator;
import io.locker.server.access.ClientAuthenticator;
import io.locker.server.access.Credentials;
import io.locker.server.access.UserRights;
import io.locker.server.engine.ConnectionAcceptor;
import io.locker.server.engine.EngineSettings;
import io.locker.server.engine.ServerEngine;
import io.locker.server.engine.ServerLimits;
import io.locker.server.grpc.EndpointLimits;
import io.locker.server.grpc.GrpcEndpoint;
import io.locker.spi.TimeSource;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A warm-up that causes the JVM to load and compile the request-handling code before clients need it.
 *
 * <p>It takes and releases locks over gRPC at a scratch engine, which shares nothing but code with the real node. That
 * engine stores nothing. It listens on a free port of the loopback, and admits a single stream.
 */
public final class WarmUp {
    private static final System.Logger LOG = System.getLogger(WarmUp.class.getName());

    /** HotSpot compiles a method after some 250 calls. More rounds would only compete with the first clients. */
    private static final int ROUNDS = 600;

    private static final Duration LONGEST = Duration.ofSeconds(30);

    private WarmUp() {}

    /**
     * Starts the warm-up on background threads.
     *
     * @param time the monotonic clock
     * @return completes when the warm-up has ended. A failure is only logged, because the node works without it
     */
    public static CompletableFuture<Void> start(TimeSource time) {
        return CompletableFuture.runAsync(() -> runAndLog(time), task -> DaemonThreads.start("locker-warm-up", task));
    }

    private static void runAndLog(TimeSource time) {
        try {
            int grants = run(time, LONGEST, ROUNDS);
            LOG.log(System.Logger.Level.INFO, "The warm-up has finished. grants=" + grants);
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "The warm-up failed, so the first requests will be slower.", e);
        }
    }

    /** Returns how many locks were granted. */
    static int run(TimeSource time, Duration atMost, int rounds) {
        long deadline = time.nanos() + atMost.toNanos();
        EngineSettings settings =
                new EngineSettings(WarmUpLog.NODE, WarmUpLog.NODE, ServerLimits.defaults(), Duration.ZERO);
        try (ServerEngine engine = new ServerEngine(settings, WarmUpLog::new, time, LockerServer::timeOfDay);
                GrpcEndpoint endpoint = listen(engine);
                WarmUpClient client = new WarmUpClient(loopback(endpoint.port()), rounds)) {
            CompletableFuture<Void> done = engine.leaderFound().thenComposeAsync(ready -> client.start());
            if (time.await(deadline, done)) {
                done.join();
            }
            return client.grants();
        }
    }

    private static GrpcEndpoint listen(ServerEngine engine) {
        GrpcEndpoint.NodeDirectory nodes = new GrpcEndpoint.NodeDirectory(WarmUpLog.NODE, name -> name);
        return GrpcEndpoint.start(
                new GrpcEndpoint.ServedNode(new FirstClientOnly(engine), engine),
                new GrpcEndpoint.Settings(loopback(0), nodes, 1, EndpointLimits.defaults(), Optional.empty()));
    }

    private static InetSocketAddress loopback(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    /**
     * Admits only one client, to keep other local users out. If one connects first, the warm-up fails and closes its
     * port.
     */
    static final class FirstClientOnly implements ClientAuthenticator {
        private final ConnectionAcceptor engine;
        private final AtomicBoolean taken = new AtomicBoolean();

        FirstClientOnly(ConnectionAcceptor engine) {
            this.engine = engine;
        }

        @Override
        public ConnectionAcceptor admit(Credentials credentials) {
            if (taken.getAndSet(true)) {
                throw refusal();
            }
            return engine;
        }

        @Override
        public Optional<UserRights> rightsOf(Credentials credentials) {
            throw refusal();
        }

        @Override
        public Administrator requireAdministrator(Credentials credentials) {
            throw refusal();
        }

        private static NotPermittedException refusal() {
            return new NotPermittedException("This port serves only the warm-up of a node.", null);
        }
    }
}
