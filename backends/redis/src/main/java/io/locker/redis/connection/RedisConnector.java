package io.locker.redis.connection;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.credentials.Credentials;
import io.locker.internal.hosts.HostRotation;
import io.locker.internal.tls.TlsOptions;
import io.locker.redis.resp.RedisErrorReplyException;
import io.locker.redis.resp.RedisRequest;
import io.locker.redis.resp.RespStream;
import io.locker.redis.transport.TcpTransport;
import io.locker.redis.transport.TlsTransport;
import io.locker.spi.HostPort;
import io.locker.spi.TimeSource;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Predicate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/**
 * Opens the connections of one backend and logs them in, on the caller's thread. Thread-safe.
 *
 * <p>Code that may block runs on a short-lived thread: a credentials provider, and the check of a certificate.
 */
public final class RedisConnector implements AutoCloseable {
    /** The name under which the server lists the connections. */
    private static final String CLIENT_NAME = "locker";

    private final @Nullable SslEngineFactory tls;
    private final ConnectionOverrides overrides;
    private final TimeSource time;
    private final Map<HostPort, HostRotation<InetAddress>> ipAddresses = new ConcurrentHashMap<>();
    private final Set<TcpTransport> opened = ConcurrentHashMap.newKeySet();

    /** The servers that have ever responded. If one of them is silent, the reason is not a mismatch of TLS. */
    private final Set<InetSocketAddress> responsive = ConcurrentHashMap.newKeySet();

    /** The servers that have ever completed a handshake, and so are not proxies that lack its commands. */
    private final Set<InetSocketAddress> proven = ConcurrentHashMap.newKeySet();

    private volatile boolean closed;

    /** What a connection is used for. */
    public enum Purpose {
        REQUESTS,
        SUBSCRIPTION,
        SENTINEL
    }

    /** The credentials, database number and purpose of a connection. */
    public record ConnectionRequest(Credentials login, int database, Purpose purpose) {}

    public RedisConnector(@Nullable TlsOptions files, ConnectionOverrides overrides, TimeSource time) {
        tls = files == null ? null : Objects.requireNonNullElseGet(overrides.tls(), () -> SslEngineFactory.of(files));
        this.overrides = overrides;
        this.time = time;
    }

    /** Connects to one server, at whichever of its IP addresses responds. */
    public RedisConnection connect(HostPort node, ConnectionRequest request, long deadline) {
        return connect(node, request, deadline, connection -> connection, connection -> true);
    }

    /**
     * Visits the IP addresses of a host name, which may be different servers, until one is suitable.
     *
     * @param visit examines a connection, which it then owns
     * @return the first suitable result; otherwise the last one
     */
    public <T> T connect(
            HostPort node,
            ConnectionRequest request,
            long deadline,
            Function<RedisConnection, T> visit,
            Predicate<T> suitable) {
        T unsuitable = null;
        List<RedisRequest> handshake = handshake(request, deadline);
        HostRotation.Round<InetAddress, BackendUnavailableException> round =
                resolve(node).round(deadline);
        while (round.next()) {
            Attempt attempt = new Attempt(node, new InetSocketAddress(round.host(), node.port()), round.deadline());
            try {
                T result = visit.apply(attempt.connect(engine(node), handshake));
                if (suitable.test(result)) {
                    round.succeeded();
                    return result;
                }
                unsuitable = result;
            } catch (IOException | BrokenConnectionException | TimeoutException e) {
                BackendUnavailableException error = attempt.explain(e);
                round.failed(error, rank(error));
            } catch (RedisErrorReplyException e) {
                throw RedisErrors.refused(
                        e, node + (e.is("WRONGPASS") ? request.login().hint() : ""));
            }
        }
        if (unsuitable == null) {
            throw round.error();
        }
        return unsuitable;
    }

    /** A closed port explains least, because a name often has an address on which no server listens. */
    private static HostRotation.Failure rank(BackendUnavailableException error) {
        if (error.getCause() instanceof ConnectException) {
            return HostRotation.Failure.UNSUITABLE;
        }
        return error.mayPass() ? HostRotation.Failure.UNREACHABLE : HostRotation.Failure.REFUSED;
    }

    public boolean hasCredentialsProvider() {
        return overrides.credentials() != null;
    }

    /** Returns the requests that a new connection must get past. */
    private List<RedisRequest> handshake(ConnectionRequest request, long deadline) {
        LoginProvider provider =
                request.purpose() == Purpose.SENTINEL ? overrides.sentinelCredentials() : overrides.credentials();
        Credentials login = provider == null ? request.login() : provider.get(deadline);
        String password = login.password();
        List<RedisRequest> requests = new ArrayList<>();
        if (password != null && !login.user().isEmpty()) {
            requests.add(new RedisRequest("AUTH", login.user(), password));
        } else if (password != null && !password.isEmpty()) {
            requests.add(new RedisRequest("AUTH", password));
        } else {
            // The reply reveals a server that requires a password, or that is not Redis.
            requests.add(new RedisRequest("PING"));
        }
        if (request.database() != 0) {
            requests.add(new RedisRequest("SELECT").add(request.database()));
        }
        return requests;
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

    /** Returns an engine that verifies the host name, whatever the program's settings say; null without TLS. */
    public @Nullable SSLEngine engine(HostPort node) {
        if (tls == null) {
            return null;
        }
        try {
            SSLEngine engine = tls.create(node);
            engine.setUseClientMode(true);
            SSLParameters parameters = engine.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            engine.setSSLParameters(parameters);
            return engine;
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw new BackendUnavailableException(
                    "The TLS settings cannot be used. address=" + node + " detail=" + e, e);
        }
    }

    /** Closes all connections, including those that are being opened. */
    @Override
    public void close() {
        closed = true;
        opened.forEach(TcpTransport::close);
    }

    /** One attempt to connect to one IP address. */
    private final class Attempt {
        private final HostPort node;
        private final InetSocketAddress address;
        private final long deadline;
        private boolean accepted;
        private boolean answeredFirstRequest;

        Attempt(HostPort node, InetSocketAddress address, long deadline) {
            this.node = node;
            this.address = address;
            this.deadline = deadline;
        }

        RedisConnection connect(@Nullable SSLEngine engine, List<RedisRequest> handshake)
                throws IOException, BrokenConnectionException, RedisErrorReplyException, TimeoutException {
            TcpTransport socket = TcpTransport.open();
            boolean ready = false;
            try {
                register(socket);
                while (!socket.connect(address, deadline - time.nanos())) {
                    if (deadline - time.nanos() <= 0) {
                        throw new TimeoutException("No connection was established within the request timeout.");
                    }
                }
                accepted = true;
                RedisConnection connection = new RedisConnection(
                        new RespStream(engine == null ? socket : new TlsTransport(socket, engine)), time);
                logIn(connection, handshake);
                proven.add(address);
                ready = true;
                return connection;
            } finally {
                if (socket.hasReceived()) {
                    responsive.add(address);
                }
                if (!ready) {
                    socket.close();
                }
            }
        }

        private void register(TcpTransport socket) throws IOException {
            opened.removeIf(TcpTransport::isClosed);
            opened.add(socket);
            if (closed) {
                throw new IOException("The client is closed.");
            }
        }

        /**
         * Takes one round trip, or two with a new server. A proxy that closes the connection at an unknown command
         * drops the earlier replies too, and would look like a server that requires TLS.
         */
        private void logIn(RedisConnection connection, List<RedisRequest> handshake)
                throws BrokenConnectionException, RedisErrorReplyException {
            List<PendingRedisRequest> required = new ArrayList<>();
            PendingRedisRequest name;
            try {
                for (RedisRequest request : handshake) {
                    required.add(connection.send(request));
                    if (!answeredFirstRequest && !proven.contains(address)) {
                        connection.await(required.remove(0), deadline);
                        answeredFirstRequest = true;
                    }
                }
                name = connection.send(new RedisRequest("CLIENT", "SETNAME", CLIENT_NAME));
                for (PendingRedisRequest request : required) {
                    connection.await(request, deadline);
                }
            } catch (RedisErrorReplyException e) {
                connection.close();
                throw e;
            } catch (BrokenConnectionException e) {
                // A server that refuses the connection says so without waiting for a request.
                RedisErrorReplyException refusal = RedisErrors.refusal(e);
                if (refusal != null) {
                    throw refusal;
                }
                throw e;
            }
            try {
                connection.await(name, deadline);
            } catch (RedisErrorReplyException e) {
                // The name only helps operators, and not every server or user may set one.
            }
        }

        BackendUnavailableException explain(Exception failure) {
            if (answeredFirstRequest
                    && failure instanceof BrokenConnectionException broken
                    && broken.kind() == BrokenConnectionException.DeliveryStatus.CUT_OFF) {
                return RedisErrors.closedAfterLogin(failure, node);
            }
            return RedisErrors.notConnected(failure, node, tls != null, accepted && !responsive.contains(address));
        }
    }
}
