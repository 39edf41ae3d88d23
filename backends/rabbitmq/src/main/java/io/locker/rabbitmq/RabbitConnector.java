package io.locker.rabbitmq;

import com.rabbitmq.client.AddressResolver;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.DnsRecordIpAddressResolver;
import com.rabbitmq.client.ResolvedInetAddress;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.credentials.LoginBackoff;
import io.locker.internal.hosts.AddressRotation;
import io.locker.internal.hosts.HostAddress;
import io.locker.internal.tls.TlsOptions;
import io.locker.spi.HostPort;
import io.locker.spi.TimeSource;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Opens connections. Their threads belong to one backend, and end soon after they become idle. */
final class RabbitConnector {
    /** The name under which RabbitMQ lists the connections. */
    private static final String CLIENT_NAME = "locker";

    /** In seconds. Long enough for a connection to outlast a pause that the default lease outlasts. */
    private static final int HEARTBEAT = 30;

    /**
     * A busy broker can take this long, in nanoseconds, for one step of connecting, and starting over would not help.
     */
    private static final long MIN_CONNECT_SILENCE = 1_000_000_000L;

    private static final long IDLE_SECONDS = 1;

    private static final ThreadFactory DAEMONS = task -> DaemonThreads.create("locker-rabbitmq", task);

    private final RabbitAddress location;
    private final Duration timeout;
    private final TimeSource time;
    private final boolean mayCreate;
    private final ThreadPoolExecutor threads = DaemonThreads.cachedPool(IDLE_SECONDS, DAEMONS);
    private final AddressRotation nodes;
    private final LoginBackoff logins;
    private volatile @Nullable RabbitSocket latest;

    /** A connection and its socket, which is closed directly if the broker stops reading. */
    record ConnectionWithSocket(Connection connection, RabbitSocket socket) {}

    RabbitConnector(RabbitAddress location, Duration timeout, TimeSource time, boolean mayCreate) {
        this.mayCreate = mayCreate;
        this.location = location;
        this.timeout = timeout;
        this.time = time;
        nodes = AddressRotation.spreading(location.nodes(), time::nanos);
        logins = new LoginBackoff(time);
    }

    RabbitAddress location() {
        return location;
    }

    /** Returns whether a connection creates the stream if it is missing. */
    boolean mayCreate() {
        return mayCreate;
    }

    TimeSource time() {
        return time;
    }

    ExecutorService threads() {
        return threads;
    }

    /** How long one request may take, in nanoseconds. */
    long timeout() {
        return timeout.toNanos();
    }

    AddressRotation nodes() {
        return nodes;
    }

    /** Creates the socket for the next attempt to connect. */
    RabbitSocket newSocket(HostAddress node) {
        RabbitSocket socket = new RabbitSocket(node, time, threads);
        latest = socket;
        return socket;
    }

    /** Aborts the current attempt to connect if it has made no progress for the given nanoseconds. */
    void abortIfSilent(long silence) {
        RabbitSocket socket = latest;
        if (socket != null && socket.isSilentFor(Math.max(silence, MIN_CONNECT_SILENCE))) {
            socket.abort();
        }
    }

    /** Connects to one node and logs in, or fails at the deadline. */
    ConnectionWithSocket connect(RabbitSocket socket, long deadline) throws IOException {
        String password = location.login().password();
        logins.check(password);
        try {
            ConnectionWithSocket connected = connect(socket, password, deadline);
            logins.succeeded();
            return connected;
        } catch (IOException e) {
            logins.failed(password, RabbitErrors.unreachable(e, location));
            throw e;
        }
    }

    private ConnectionWithSocket connect(RabbitSocket socket, @Nullable String password, long deadline)
            throws IOException {

        ConnectionFactory factory = new ConnectionFactory();
        factory.setUsername(location.login().user());
        factory.setPassword(password);
        factory.setVirtualHost(location.vhost());
        // A lost connection must be reported, and automatic recovery would hide it.
        factory.setAutomaticRecoveryEnabled(false);
        factory.setTopologyRecoveryEnabled(false);
        factory.setRequestedHeartbeat(HEARTBEAT);
        int millis = Math.clamp(timeout.toMillis(), 1, Integer.MAX_VALUE);
        factory.setConnectionTimeout(Math.max(1, millis / location.nodes().size()));
        factory.setHandshakeTimeout(millis);
        factory.setChannelRpcTimeout(millis);
        factory.setShutdownTimeout(millis);
        factory.setThreadFactory(DAEMONS);
        // A channel that is being closed can throw when its connection ends. Without an executor, that kills the
        // connection's thread before it has ended the other channels.
        factory.setShutdownExecutor(threads);
        factory.setExceptionHandler(new QuietExceptionHandler());
        TlsOptions tls = location.tls();
        if (tls != null) {
            factory.useSslProtocol(tls.load().context());
            factory.enableHostnameVerification();
        }
        factory.setSocketConfigurator(factory.getSocketConfigurator().andThen(socket::attach));
        AddressResolver addresses = resolverOf(socket.node());
        TimeSource.Timer share = time.at(deadline, socket::abort);
        try {
            return new ConnectionWithSocket(factory.newConnection(threads, addresses, CLIENT_NAME), socket);
        } catch (TimeoutException e) {
            throw new IOException(e);
        } finally {
            share.cancel();
            socket.recordProgress();
        }
    }

    /** An IP address from a look-up carries its host name, against which TLS verifies the certificate. */
    private static AddressResolver resolverOf(HostAddress node) {
        HostPort name = node.name();
        InetAddress ip = node.ip();
        return ip == null
                ? new DnsRecordIpAddressResolver(name.host(), name.port())
                : () -> List.of(new ResolvedInetAddress(name.host(), ip, name.port()));
    }
}
