package io.locker.etcd;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.locker.api.BackendUnavailableException;
import io.locker.etcd.proto.WatchRequest;
import io.locker.etcd.proto.WatchResponse;
import io.locker.internal.hosts.HostAddress;
import io.locker.internal.tls.TlsOptions;
import io.locker.spi.TimeSource;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Calls members of etcd, on one connection for each, and repeats no request.
 *
 * <p>A request is sent only on an established connection. So a failure to connect has certainly changed nothing, and
 * any later failure may have. An interrupt of the caller does not abort a call.
 *
 * <p>A member is called over gRPC. If its address answers but offers no gRPC, it is called through etcd's JSON gateway.
 */
final class EtcdTransport implements AutoCloseable {
    /** A firewall may drop an idle connection without telling either side. */
    private static final long IDLE_TIMEOUT = TimeUnit.SECONDS.toNanos(30);

    private final EtcdChannelFactory channels;
    private final Duration connectTimeout;
    private final TimeSource time;

    @SuppressWarnings("UndefinedEquals") // a watch is known by its identity
    private final Map<CompletableFuture<Status>, HostAddress> watches = new ConcurrentHashMap<>();

    private final Set<HostAddress> withoutGrpc = ConcurrentHashMap.newKeySet();
    private final Object lock = new Object();

    @GuardedBy("lock")
    private final Map<HostAddress, Current> connections = new HashMap<>();

    @GuardedBy("lock")
    private boolean closed;

    /** One member, and the authentication token to send to it; the token is empty without a login. */
    record Target(HostAddress member, String token) {}

    private record Current(EtcdConnection connection, long usedAt) {}

    EtcdTransport(@Nullable TlsOptions tls, Duration connectTimeout, TimeSource time) {
        this.connectTimeout = connectTimeout;
        this.time = time;
        channels = new EtcdChannelFactory(tls);
    }

    /** Starts to connect. Loading gRPC takes a while, which should not count against a request. */
    void prepare(HostAddress member) {
        connection(member);
    }

    /** Sends a request once, and waits for its response. */
    <Q extends Message, R extends Message> R call(
            Target target, MethodDescriptor<Q, R> method, Q request, long deadline) throws EtcdException {
        EtcdConnection connection = connection(target.member());
        try {
            return call(connection, target, method, request, deadline);
        } catch (EtcdException e) {
            if (!e.isWrongProtocol() || !switchProtocol(target.member(), connection)) {
                throw e;
            }
            return call(target, method, request, deadline);
        }
    }

    /** Changes from gRPC to the gateway, and returns true; or, if the gateway has failed too, back to gRPC. */
    private boolean switchProtocol(HostAddress member, EtcdConnection failed) {
        boolean toGateway = failed instanceof EtcdGrpcConnection;
        if (toGateway) {
            withoutGrpc.add(member);
        } else {
            withoutGrpc.remove(member);
        }
        discard(member, failed);
        return toGateway;
    }

    private <Q extends Message, R extends Message> R call(
            EtcdConnection connection, Target target, MethodDescriptor<Q, R> method, Q request, long deadline)
            throws EtcdException {
        establish(connection, deadline);
        AtomicReference<@Nullable R> response = new AtomicReference<>();
        CompletableFuture<Status> call = connection.start(method, request, target.token(), response::set);
        if (!time.await(deadline, call) && call.cancel(false)) {
            discard(target.member(), connection);
            throw EtcdException.ofCall(timedOut("request timed out"));
        }
        R received = response.get();
        if (received == null || !call.join().isOk()) {
            throw EtcdException.ofCall(call.join());
        }
        return received;
    }

    private void establish(EtcdConnection connection, long deadline) throws EtcdException {
        CompletableFuture<Status> established = connection.established();
        long now = time.nanos();
        if (!time.await(now + Math.min(connectTimeout.toNanos(), deadline - now), established)) {
            established.complete(timedOut("connect timed out"));
        }
        if (!established.join().isOk()) {
            connection.close();
            throw EtcdException.ofConnect(established.join());
        }
    }

    private static Status timedOut(String what) {
        return Status.DEADLINE_EXCEEDED.withCause(new SocketTimeoutException(what));
    }

    private EtcdConnection connection(HostAddress member) {
        synchronized (lock) {
            if (closed) {
                throw BackendUnavailableException.lasting("The etcd client is closed.", null);
            }
            long now = time.nanos();
            Current current = connections.get(member);
            if (current != null
                    && (now - current.usedAt() >= IDLE_TIMEOUT
                            || !current.connection().isUsable())) {
                current.connection().retire();
                current = null;
            }
            EtcdConnection connection = current == null ? open(member) : current.connection();
            connections.put(member, new Current(connection, now));
            return connection;
        }
    }

    private EtcdConnection open(HostAddress member) {
        return withoutGrpc.contains(member)
                ? EtcdGatewayConnection.open(channels.uriOf(member), channels.sockets(member))
                : EtcdGrpcConnection.open(channels.create(member));
    }

    /** The other requests on the connection keep their own deadlines. A watch has none, so it starts again. */
    private void discard(HostAddress member, EtcdConnection connection) {
        connection.retire();
        watches.forEach((call, watched) -> {
            if (watched.equals(member)) {
                call.cancel(false);
            }
        });
    }

    /** Passes each response on, on the I/O thread, until the future is done or cancelled. */
    @SuppressWarnings("CollectionUndefinedEquality") // A call is equal only to itself.
    CompletableFuture<?> watch(Target target, WatchRequest request, Consumer<WatchResponse> responses) {
        CompletableFuture<Status> call =
                connection(target.member()).start(EtcdMethods.WATCH, request, target.token(), responses);
        watches.put(call, target.member());
        CompletableFuture<?> _ = call.whenComplete((status, failure) -> watches.remove(call));
        return call;
    }

    /** Closes each connection as soon as its calls have ended. */
    void disconnect() {
        synchronized (lock) {
            connections.values().forEach(current -> current.connection().retire());
            connections.clear();
        }
    }

    @Override
    public void close() {
        synchronized (lock) {
            closed = true;
            connections.values().forEach(current -> current.connection().close());
        }
        watches.keySet().forEach(call -> call.cancel(false));
        channels.close();
    }
}
