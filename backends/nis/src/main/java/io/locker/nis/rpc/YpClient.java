package io.locker.nis.rpc;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.concurrent.Uninterruptibly;
import io.locker.internal.failure.Backoff;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** A client that looks up keys in the maps of a NIS domain. Thread-safe; keeps a few connections open. */
public final class YpClient implements AutoCloseable {
    private static final int IDLE_CONNECTIONS = 4;

    /** Twice the idle ones, so that look-ups go on while all of those hang. */
    private static final int MAX_CONNECTIONS = 2 * IDLE_CONNECTIONS;

    private static final Backoff MISSING_MAP = Backoff.ofMillis(1, 512);
    private static final int MISSING_MAP_RETRIES = 10;

    private final NisAddress address;
    private final BlockingQueue<RpcConnection> idle = new ArrayBlockingQueue<>(IDLE_CONNECTIONS);
    private final Semaphore lookUps = new Semaphore(MAX_CONNECTIONS, true);
    private volatile boolean closed;

    /** Creates a client, which connects on first use. */
    public YpClient(NisAddress address) {
        this.address = address;
    }

    /**
     * Returns the value of a key, if the map has the key. A missing map gets a second to appear, because makedbm
     * removes the old file before it renames the new one.
     *
     * @throws BackendUnavailableException if the map cannot be read
     */
    public Optional<String> match(String map, String key, Deadline deadline) {
        try {
            for (int attempt = 1; ; attempt++) {
                XdrReader answer = call(new XdrWriter().strings(address.domain(), map, key), deadline);
                int status = answer.readInt();
                if (status == YpConstants.TRUE) {
                    return Optional.of(answer.readString());
                }
                if (status == YpConstants.NOKEY) {
                    return Optional.empty();
                }
                if (status != YpConstants.NOMAP
                        || attempt > MISSING_MAP_RETRIES
                        || !deadline.pause(MISSING_MAP.delay(attempt))) {
                    throw refusal(map, status);
                }
            }
        } catch (IOException e) {
            closeIdle(); // If one connection was dropped silently, the others probably were too.
            throw new BackendUnavailableException(
                    "Could not read from the NIS server. address=" + address + " detail=" + e.getMessage(), e);
        }
    }

    private BackendUnavailableException refusal(String map, int status) {
        if (status == YpConstants.NODOM) {
            return BackendUnavailableException.lasting(
                    "The NIS server does not serve this domain to this machine; check the domain name and the server's"
                            + " securenets file. address=" + address,
                    null);
        }
        return new BackendUnavailableException(
                "The NIS server does not serve the map; check that it is built, and"
                        + " that ypserv.conf allows any port. address=" + address + " map=" + map + " status=" + status,
                null);
    }

    private XdrReader call(XdrWriter request, Deadline deadline) throws IOException {
        if (!awaitTurn(deadline)) {
            throw new SocketTimeoutException("All connections are waiting for a response.");
        }
        try {
            return callOnAnyConnection(request, deadline);
        } finally {
            lookUps.release();
        }
    }

    /** An interrupt does not end the wait, as it does not end a request. */
    private boolean awaitTurn(Deadline deadline) {
        return Uninterruptibly.until(
                deadline.time(), deadline.atNanos(), nanos -> lookUps.tryAcquire(nanos, TimeUnit.NANOSECONDS));
    }

    private XdrReader callOnAnyConnection(XdrWriter request, Deadline deadline) throws IOException {
        if (closed) {
            throw new IOException("The client is closed.");
        }
        RpcConnection kept = idle.poll();
        if (kept != null) {
            try {
                return callAndKeep(kept, request, deadline);
            } catch (EOFException | SocketException e) {
                closeIdle(); // The server may have restarted, and a look-up is safe to repeat.
            }
        }
        return callAndKeep(address.connect(YpConstants.YPSERV, deadline), request, deadline);
    }

    private XdrReader callAndKeep(RpcConnection connection, XdrWriter request, Deadline deadline) throws IOException {
        XdrReader answer = connection.call(YpConstants.MATCH, request, deadline);
        if (!idle.offer(connection) || closed) {
            connection.close();
        }
        return answer;
    }

    /** Closes the connections that no look-up is using. */
    public void closeIdle() {
        for (RpcConnection connection = idle.poll(); connection != null; connection = idle.poll()) {
            connection.close();
        }
    }

    @Override
    public void close() {
        closed = true;
        closeIdle();
    }
}
