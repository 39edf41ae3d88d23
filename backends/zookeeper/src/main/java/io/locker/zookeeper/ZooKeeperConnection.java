package io.locker.zookeeper;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.api.BackendUnavailableException;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.credentials.Credentials;
import io.locker.internal.credentials.LoginBackoff;
import io.locker.internal.hosts.AddressRotation;
import io.locker.spi.HostPort;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/**
 * The connection to an ensemble, with a deadline for each request.
 *
 * <p>Nothing of Locker's depends on a ZooKeeper session, so this class replaces a client that is disconnected or
 * silent. Left alone, that client would notice silence only after two thirds of its session timeout, and a server that
 * has lost data would reject it forever.
 *
 * <p>A frozen leader stops grants for ZooKeeper's {@code syncLimit}, because only the followers can replace it. The
 * client's handshake with the frozen server and its pauses between servers add a few seconds.
 */
final class ZooKeeperConnection implements AutoCloseable {
    static final int READS_PER_REQUEST = 200;

    /**
     * A client younger than this reconnects by itself, with pauses, so a server that drops every connection is not
     * flooded.
     */
    private static final long MIN_AGE_TO_REPLACE = TimeUnit.SECONDS.toNanos(1);

    private final ZooKeeperAddress address;
    private final Duration timeout;
    private final TimeSource time;
    private final AddressRotation servers;
    private final LoginBackoff logins;
    private final AtomicLong connects = new AtomicLong();
    private volatile long silentSince;
    private final Object lock = new Object();
    private volatile Runnable onConnected = () -> {};
    private volatile @Nullable Handle handle;

    @GuardedBy("lock")
    private boolean closed;

    /** A result code, and what each operation of a multi returned. */
    record Reply(Code code, List<OpResult> results) {
        static Reply of(int code, @Nullable List<OpResult> results) {
            return new Reply(Code.get(code), results == null ? List.of() : results);
        }
    }

    ZooKeeperConnection(ZooKeeperAddress address, Duration timeout, TimeSource time) {
        this.address = address;
        this.timeout = timeout;
        this.time = time;
        List<HostPort> shuffled = new ArrayList<>(address.servers());
        Collections.shuffle(shuffled); // Spreads clients over the ensemble.
        servers = AddressRotation.spreading(shuffled, time::nanos);
        servers.refresh(timeout.dividedBy(3)); // the number of addresses determines the first handshake's timeout
        logins = new LoginBackoff(time);
    }

    ZooKeeperAddress address() {
        return address;
    }

    /** The deadline of a call that begins now. */
    long deadline() {
        return deadline(timeout);
    }

    long deadline(Duration callTimeout) {
        return time.nanos() + callTimeout.toNanos();
    }

    Duration requestTimeout() {
        return timeout;
    }

    /** Waits for a connection, and returns a positive number that changes with each new one. */
    long generation(long deadline) {
        client(deadline);
        return connects.get();
    }

    /** After a call has timed out, replaces the client if it has received nothing for most of that time. */
    void replaceIfSilent(Duration callTimeout) {
        Handle current = handle;
        if (current != null && time.nanos() - silentSince >= callTimeout.toNanos() * 3 / 4) {
            current.state().replace();
        }
    }

    /** Sets what runs on the client's event thread each time it has connected. It must not block. */
    void onConnected(Runnable task) {
        onConnected = task;
    }

    /** Begins to connect. Loading the client takes a while, which should not count against a request. */
    void start() {
        currentHandle();
    }

    /** Waits until the client is connected. Fails past the deadline, and so ends every loop of retries. */
    ZooKeeper client(long deadline) {
        while (time.nanos() - deadline < 0) {
            Handle current = currentHandle();
            CompletableFuture<Code> state = current.state().settled;
            if (!time.await(deadline, state)) {
                replaceIfSilent(timeout);
                throw ZooKeeperErrors.unreachable(address);
            }
            if (state.join() == Code.OK) {
                return current.client();
            }
            if (state.join() == Code.AUTHFAILED) {
                throw ZooKeeperErrors.refused(Code.AUTHFAILED, address);
            }
        }
        throw ZooKeeperErrors.refused(Code.OPERATIONTIMEOUT, address);
    }

    private Handle currentHandle() {
        synchronized (lock) {
            if (closed) {
                throw BackendUnavailableException.lasting("The backend is closed. address=" + address, null);
            }
            if (handle != null && handle.state().ended) {
                CompletableFuture<?> _ = handle.closeInBackground(false);
                handle = null;
            }
            if (handle == null) {
                logins.check(null);
                StateWatcher state = new StateWatcher(password());
                TemporaryKeyStore keyStore = new TemporaryKeyStore();
                ZooKeeper client = ZooKeeperClientFactory.create(address, state.password, state.hosts, keyStore, state);
                silentSince = time.nanos();
                handle = new Handle(client, state, keyStore);
            }
            return handle;
        }
    }

    private @Nullable String password() {
        Credentials digest = address.login().digest();
        return digest == null ? null : digest.password();
    }

    /**
     * Returns the exception for a request that changed nothing. ZooKeeper accepts a connection with any password, and
     * denies only its requests, so a corrected password needs a new connection.
     */
    BackendUnavailableException refused(Code code) {
        Handle current = handle;
        if (code == Code.NOAUTH && current != null && !Objects.equals(current.state().password, password())) {
            current.state().replace();
        }
        return ZooKeeperErrors.refused(code, address);
    }

    /** Sends a request once. The request completes the future that it is given. */
    Reply send(long deadline, BiConsumer<ZooKeeper, CompletableFuture<Reply>> request) {
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        request.accept(client(deadline), reply);
        if (!time.await(deadline, reply)) {
            reply.complete(new Reply(Code.OPERATIONTIMEOUT, List.of()));
            replaceIfSilent(timeout);
        } else if (!ZooKeeperErrors.isUnanswered(reply.join().code())) {
            silentSince = time.nanos();
        }
        return reply.join();
    }

    /** Sends a request that may be repeated until it succeeds or meets a conflict. */
    Reply sendIdempotent(long deadline, BiConsumer<ZooKeeper, CompletableFuture<Reply>> request) {
        while (true) {
            Reply reply = send(deadline, request);
            if (reply.code() == Code.OK || ZooKeeperErrors.isConflict(reply.code())) {
                return reply;
            }
            if (!ZooKeeperErrors.isUnanswered(reply.code())) {
                throw refused(reply.code());
            }
        }
    }

    /**
     * Reads from the connected server, which has at least all that this client has written. Up to 200 reads see one
     * state. An error result stands for a znode that does not exist.
     */
    List<OpResult> read(List<Op> reads, long deadline) {
        List<OpResult> results = new ArrayList<>();
        for (int from = 0; from < reads.size(); from += READS_PER_REQUEST) {
            List<Op> part = reads.subList(from, Math.min(reads.size(), from + READS_PER_REQUEST));
            results.addAll(sendIdempotent(deadline, (client, reply) -> multi(client, part, reply::complete))
                    .results());
        }
        for (OpResult result : results) {
            if (result instanceof OpResult.ErrorResult error && error.getErr() != Code.NONODE.intValue()) {
                throw refused(Code.get(error.getErr()));
            }
        }
        return results;
    }

    /** Lets the connected server catch up with its leader. Writes nothing, and so does not detect a deposed leader. */
    void sync(long deadline) {
        sendIdempotent(
                deadline,
                (client, reply) -> client.sync(
                        address.root(), (code, path, context) -> reply.complete(Reply.of(code, null)), null));
    }

    List<String> children(String path, long deadline) {
        if (read(List.of(Op.getChildren(path)), deadline).getFirst() instanceof OpResult.GetChildrenResult found) {
            return found.getChildren();
        }
        throw ZooKeeperErrors.refused(Code.NONODE, address);
    }

    static void multi(ZooKeeper client, List<Op> ops, Consumer<Reply> callback) {
        client.multi(ops, (code, path, context, results) -> callback.accept(Reply.of(code, results)), null);
    }

    /**
     * Returns false between {@link #disconnect} and the next request. Waits for a client that is being created, because
     * that client can connect before it is recorded.
     */
    boolean isStarted() {
        synchronized (lock) {
            return handle != null;
        }
    }

    /** Closes the client in the background. The next request creates a new one. */
    void disconnect() {
        synchronized (lock) {
            if (handle != null) {
                boolean connected = handle.state().settled.isDone();
                handle.state().end(Code.SESSIONEXPIRED);
                CompletableFuture<?> _ = handle.closeInBackground(connected);
                handle = null;
            }
        }
    }

    @Override
    public void close() {
        Handle last;
        synchronized (lock) {
            closed = true;
            last = handle;
            handle = null;
        }
        if (last != null) {
            boolean wasConnecting = last.state().settled.complete(Code.SESSIONEXPIRED);
            CompletableFuture<?> done = last.closeInBackground(!wasConnecting);
            if (!wasConnecting) {
                time.await(deadline(), done);
            }
        }
    }

    /** One client, and with it one session of ZooKeeper. */
    private record Handle(ZooKeeper client, StateWatcher state, TemporaryKeyStore keyStore) {
        /** The client's own close waits for the server without a deadline, unless its thread is interrupted. */
        CompletableFuture<?> closeInBackground(boolean awaitServer) {
            keyStore.delete();
            CompletableFuture<Boolean> done = new CompletableFuture<>();
            DaemonThreads.start("locker-zookeeper-close", () -> {
                try {
                    if (!awaitServer) {
                        Thread.currentThread().interrupt();
                    }
                    client.close();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                } finally {
                    done.complete(true);
                }
            });
            return done;
        }
    }

    /** Follows the state of one client, on its event thread. */
    private final class StateWatcher implements Watcher {
        private final QuickRetryHostProvider hosts = new QuickRetryHostProvider(address, timeout, servers);
        private final long createdAt = time.nanos();

        /** Incomplete while the client connects. */
        private volatile CompletableFuture<Code> settled = new CompletableFuture<>();

        private volatile boolean ended;

        /** The password of the scheme {@code digest} with which this client was created. */
        private final @Nullable String password;

        StateWatcher(@Nullable String password) {
            this.password = password;
        }

        @Override
        public void process(WatchedEvent event) {
            switch (event.getState()) {
                case SyncConnected -> {
                    silentSince = time.nanos();
                    connects.incrementAndGet();
                    settled.complete(Code.OK);
                    onConnected.run();
                }
                case Disconnected -> {
                    if (!ended && time.nanos() - createdAt >= MIN_AGE_TO_REPLACE) {
                        replace();
                    } else if (settled.isDone() && !ended) {
                        settled = new CompletableFuture<>();
                    }
                }
                case Expired, Closed -> end(Code.SESSIONEXPIRED);
                case SaslAuthenticated -> logins.succeeded();
                case AuthFailed -> {
                    logins.failed(null, ZooKeeperErrors.refused(Code.AUTHFAILED, address));
                    end(Code.AUTHFAILED);
                }
                default -> {}
            }
        }

        void replace() {
            hosts.retire();
            end(Code.SESSIONEXPIRED);
            try {
                start();
            } catch (BackendUnavailableException e) {
                // The next request tries again, and reports the failure.
            }
        }

        private void end(Code why) {
            ended = true;
            settled.complete(why);
        }
    }
}
