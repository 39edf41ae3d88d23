package io.locker.etcd;

import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.locker.api.BackendUnavailableException;
import io.locker.etcd.proto.WatchRequest;
import io.locker.etcd.proto.WatchResponse;
import io.locker.internal.TlsOptions;
import io.locker.spi.TimeSource;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Calls members of etcd, on one connection for each, and repeats no request.
 *
 * <p>A request is sent only on an established connection. So a failure to connect has certainly changed nothing, and
 * any later failure may have. An interrupt of the caller does not break a call off.
 */
final class EtcdTransport implements AutoCloseable {
    /** A firewall may drop an idle connection without telling either side. */
    private static final long IDLE_TIMEOUT = TimeUnit.SECONDS.toNanos(30);

    private final EtcdChannelFactory channels;
    private final Duration connectTimeout;
    private final TimeSource time;
    private final Set<OpenWatch> watches = ConcurrentHashMap.newKeySet();
    private final ReentrantLock lock = new ReentrantLock();
    private final Map<URI, Current> connections = new HashMap<>();
    private boolean closed;

    /** One member, and the token to show it; empty without a login. */
    record Target(URI member, String token) {}

    private record Current(EtcdConnection connection, long usedAt) {}

    private record OpenWatch(URI member, CompletableFuture<Status> call) {}

    EtcdTransport(@Nullable TlsOptions tls, Duration connectTimeout, TimeSource time) {
        this.connectTimeout = connectTimeout;
        this.time = time;
        channels = new EtcdChannelFactory(tls);
    }

    /** Starts to connect. Loading gRPC takes a while, which should not count against a request. */
    void prepare(URI member) {
        EtcdConnection unused = connection(member);
    }

    /** Sends a request once, and waits for its response. */
    <Q, R> R call(Target target, MethodDescriptor<Q, R> method, Q request, long deadline) throws EtcdException {
        EtcdConnection connection = establish(target.member(), deadline);
        AtomicReference<@Nullable R> response = new AtomicReference<>();
        CompletableFuture<Status> call = connection.start(method, request, target.token(), response::set);
        if (!time.await(deadline, call) && call.cancel(false)) {
            discardSilent(target.member(), connection);
            throw EtcdException.ofCall(timedOut("request timed out"));
        }
        R received = response.get();
        if (received == null || !call.join().isOk()) {
            throw EtcdException.ofCall(call.join());
        }
        return received;
    }

    private EtcdConnection establish(URI member, long deadline) throws EtcdException {
        EtcdConnection connection = connection(member);
        CompletableFuture<Status> established = connection.established();
        long now = time.nanos();
        if (!time.await(now + Math.min(connectTimeout.toNanos(), deadline - now), established)) {
            established.complete(timedOut("connect timed out"));
        }
        if (!established.join().isOk()) {
            connection.close();
            throw EtcdException.ofConnect(established.join());
        }
        return connection;
    }

    private static Status timedOut(String what) {
        return Status.DEADLINE_EXCEEDED.withCause(new SocketTimeoutException(what));
    }

    private EtcdConnection connection(URI member) {
        lock.lock();
        try {
            if (closed) {
                throw BackendUnavailableException.lasting("The client of etcd is closed.", null);
            }
            long now = time.nanos();
            Current current = connections.get(member);
            if (current != null
                    && (now - current.usedAt() >= IDLE_TIMEOUT
                            || !current.connection().isUsable())) {
                current.connection().retire();
                current = null;
            }
            EtcdConnection connection =
                    current == null ? EtcdConnection.open(channels.create(member)) : current.connection();
            connections.put(member, new Current(connection, now));
            return connection;
        } finally {
            lock.unlock();
        }
    }

    /** The other requests on the connection keep their own deadlines. A watch has none, so it starts again. */
    private void discardSilent(URI member, EtcdConnection connection) {
        connection.retire();
        watches.stream()
                .filter(open -> open.member().equals(member))
                .forEach(open -> open.call().cancel(false));
    }

    /** Passes each response on, on the I/O thread, until the future is done or cancelled. */
    CompletableFuture<?> watch(Target target, WatchRequest request, Consumer<WatchResponse> responses) {
        CompletableFuture<Status> call =
                connection(target.member()).start(EtcdMethods.WATCH, request, target.token(), responses);
        OpenWatch open = new OpenWatch(target.member(), call);
        watches.add(open);
        CompletableFuture<?> unused = call.whenComplete((status, failure) -> watches.remove(open));
        return call;
    }

    @Override
    public void close() {
        lock.lock();
        try {
            closed = true;
            connections.values().forEach(current -> current.connection().close());
        } finally {
            lock.unlock();
        }
        watches.forEach(open -> open.call().cancel(false));
        channels.close();
    }
}
