package io.locker.testsupport.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import javax.net.ServerSocketFactory;
import javax.net.ssl.SSLContext;

/**
 * A TCP proxy between clients and a server on this machine. It closes connections, and delays or discards their data.
 * Safe for use by several threads.
 */
public final class FaultProxy implements AutoCloseable {
    /** The direction in which data travels. */
    public enum Direction {
        /** From a client to the server. */
        REQUESTS,
        /** From the server to a client. */
        REPLIES
    }

    private final ServerSocket listening;
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final Set<Socket> openClients = ConcurrentHashMap.newKeySet();
    private final Set<Socket> stuck = ConcurrentHashMap.newKeySet();
    private final Set<Socket> dropped = ConcurrentHashMap.newKeySet();
    private final Set<Direction> blocked = ConcurrentHashMap.newKeySet();
    private final ReentrantLock guard = new ReentrantLock();
    private final Condition thawed = guard.newCondition();
    private volatile int port;
    private final AtomicInteger connections = new AtomicInteger();
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicLong roundTrips = new AtomicLong();
    private final Set<Socket> awaitingReply = ConcurrentHashMap.newKeySet();
    private volatile boolean silent;
    private volatile boolean advertisesItself;
    private volatile long oneWayNanos;
    private volatile long connectNanos;
    private volatile IntPredicate blockedClients = clientPort -> false;
    private boolean frozen;

    /**
     * Starts a proxy for the server at the given port.
     *
     * @param port the server's port on the loopback address
     */
    public FaultProxy(int port) {
        this(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), port);
    }

    /**
     * Starts a proxy that listens at the given address.
     *
     * @param address a loopback address and port for the proxy
     * @param port the server's port on the loopback address
     */
    public FaultProxy(InetSocketAddress address, int port) {
        this(ServerSocketFactory.getDefault(), address, port);
    }

    /**
     * Starts a proxy that offers TLS for a server that has none.
     *
     * @param context the proxy's key and certificate
     * @param port the server's port on the loopback address
     * @return the proxy, which listens on the loopback address
     */
    public static FaultProxy terminatingTls(SSLContext context, int port) {
        return new FaultProxy(
                context.getServerSocketFactory(), new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), port);
    }

    private FaultProxy(ServerSocketFactory sockets, InetSocketAddress address, int port) {
        this.port = port;
        try {
            listening = sockets.createServerSocket(address.getPort(), 50, address.getAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        start(this::accept);
    }

    /**
     * Returns the port that clients connect to.
     *
     * @return the port on the loopback address
     */
    public int port() {
        return listening.getLocalPort();
    }

    /**
     * Returns the number of connections accepted so far.
     *
     * @return the number, which only grows
     */
    public int connections() {
        return connections.get();
    }

    /**
     * Returns the number of connections that are open now. While requests are held back, a connection that its client
     * has closed still counts.
     *
     * @return the number
     */
    public int openConnections() {
        openClients.removeIf(Socket::isClosed);
        return openClients.size();
    }

    /**
     * Returns the number of bytes received so far.
     *
     * @return the sum of both directions
     */
    public long bytes() {
        return bytes.get();
    }

    /**
     * Returns the number of round trips so far. One ends whenever a reply follows a request on its connection.
     *
     * @return the sum of all connections
     */
    public long roundTrips() {
        return roundTrips.get();
    }

    /**
     * Forwards new connections to another port.
     *
     * @param otherPort the port of another server on the loopback address
     */
    public void leadTo(int otherPort) {
        port = otherPort;
    }

    /**
     * Replaces the broker's address with the proxy's in Kafka's replies. A Kafka client connects to the address that
     * the broker advertises, and would otherwise bypass the proxy. Works without TLS, on replies that arrive in one
     * read, as metadata does on the loopback interface.
     */
    public void advertiseAsKafkaBroker() {
        advertisesItself = true;
    }

    private static byte[] kafkaAddress(int port) {
        byte[] host = "127.0.0.1".getBytes(StandardCharsets.US_ASCII);
        return ByteBuffer.allocate(host.length + Integer.BYTES)
                .put(host)
                .putInt(port)
                .array();
    }

    private void replaceKafkaAddress(byte[] data, int length) {
        byte[] broker = kafkaAddress(port);
        for (int at = 0; at + broker.length <= length; at++) {
            if (data[at] == broker[0] && Arrays.equals(data, at, at + broker.length, broker, 0, broker.length)) {
                System.arraycopy(kafkaAddress(port()), 0, data, at, broker.length);
            }
        }
    }

    private static void start(Runnable task) {
        Thread thread = new Thread(task, "proxy");
        thread.setDaemon(true);
        thread.start();
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listening.accept();
                connections.incrementAndGet();
                openClients.add(client);
                sockets.add(client);
                start(() -> connect(client));
            }
        } catch (IOException e) {
            // Closed.
        }
    }

    private void connect(Socket client) {
        try {
            Socket server = connectToServer();
            server.setTcpNoDelay(true);
            client.setTcpNoDelay(true);
            sockets.add(server);
            start(() -> copy(client, server, Direction.REQUESTS));
            copy(server, client, Direction.REPLIES);
        } catch (IOException e) {
            closeQuietly(client);
        }
    }

    private Socket connectToServer() throws IOException {
        long began = System.nanoTime();
        while (true) {
            try {
                return new Socket(InetAddress.getLoopbackAddress(), port);
            } catch (ConnectException refused) {
                if (System.nanoTime() - began >= connectNanos) {
                    throw refused;
                }
                LockSupport.parkNanos(connectNanos / 20);
            }
        }
    }

    private void copy(Socket from, Socket to, Direction direction) {
        byte[] buffer = new byte[65_536];
        int clientPort = (direction == Direction.REQUESTS ? from : to).getPort();
        try {
            for (int n = from.getInputStream().read(buffer);
                    n >= 0;
                    n = from.getInputStream().read(buffer)) {
                bytes.addAndGet(n);
                if (direction == Direction.REQUESTS) {
                    awaitingReply.add(from);
                } else if (awaitingReply.remove(to)) {
                    roundTrips.incrementAndGet();
                }
                LockSupport.parkNanos(oneWayNanos);
                waitWhileBlocked(clientPort);
                waitWhile(() -> frozen || stuck.contains(from) || blocked.contains(direction));
                boolean reply = direction == Direction.REPLIES;
                if (reply && advertisesItself) {
                    replaceKafkaAddress(buffer, n);
                }
                if (!(reply && silent) && !isDropped(from, to)) {
                    to.getOutputStream().write(buffer, 0, n);
                }
            }
        } catch (IOException e) {
            // Cut.
        }
        // The end of a connection travels like its data.
        waitWhileBlocked(clientPort);
        waitWhile(() -> blocked.contains(direction));
        closeQuietly(from);
        if (!isDropped(from, to)) {
            closeQuietly(to);
        }
        sockets.remove(from);
        awaitingReply.remove(from);
    }

    /** Tests the port without the lock, because a slow test must not hold up other connections. */
    private void waitWhileBlocked(int clientPort) {
        IntPredicate chosen = blockedClients;
        if (chosen.test(clientPort)) {
            waitWhile(() -> chosen.equals(blockedClients));
        }
    }

    private boolean isDropped(Socket from, Socket to) {
        return dropped.contains(from) || dropped.contains(to);
    }

    private void waitWhile(BooleanSupplier delayed) {
        guard.lock();
        try {
            while (delayed.getAsBoolean()) {
                thawed.awaitUninterruptibly();
            }
        } finally {
            guard.unlock();
        }
    }

    /**
     * Delays all data, as distance does. Data that arrives during a delay can take twice as long.
     *
     * @param roundTrip the delay of both directions together
     */
    public void delay(Duration roundTrip) {
        oneWayNanos = roundTrip.toNanos() / 2;
    }

    /** Silently holds back all data on current and new connections. */
    public void freeze() {
        setFrozen(true);
    }

    /** Silently holds back all data on the current connections; new connections are not affected. */
    public void freezeWhatIsThere() {
        stuck.addAll(sockets);
    }

    /**
     * Drops the open connections permanently and silently, as a NAT does. Their data is discarded, and neither side
     * learns when the other closes. New connections work.
     */
    public void dropSilently() {
        dropped.addAll(sockets);
    }

    /**
     * Blocks one direction of all connections, including new ones, until {@link #thaw}. The data then arrives late, as
     * it does when TCP retransmits dropped packets.
     *
     * @param direction the direction to block
     */
    public void block(Direction direction) {
        blocked.add(direction);
    }

    /**
     * Blocks both directions of some connections, including new ones, until {@link #thaw}.
     *
     * @param clientPorts chooses the connections by the port at the client's end
     */
    public void blockClients(IntPredicate clientPorts) {
        blockedClients = clientPorts;
    }

    /**
     * Repeats a connection attempt that the server refuses. A client that would do so itself cannot, because the proxy
     * has already accepted its connection.
     *
     * @param patience for how long to repeat it
     */
    public void retryRefusalsFor(Duration patience) {
        connectNanos = patience.toNanos();
    }

    /** Closes the open connections with a TCP reset. */
    public void reset() {
        for (Socket socket : sockets) {
            try {
                socket.setSoLinger(true, 0);
            } catch (IOException e) {
                // It is closed already.
            }
        }
        cut();
    }

    /** Delivers the data that was held back, and resumes forwarding. */
    public void thaw() {
        stuck.clear();
        blocked.clear();
        blockedClients = clientPort -> false;
        setFrozen(false);
    }

    private void setFrozen(boolean now) {
        guard.lock();
        try {
            frozen = now;
            thawed.signalAll();
        } finally {
            guard.unlock();
        }
    }

    /** Discards all further responses, while requests still reach the server. */
    public void silence() {
        silent = true;
    }

    /** Closes all current connections; on new connections, responses are delivered again. */
    public void cut() {
        // A client may connect again meanwhile, and the next cut has to find that connection.
        List<Socket> present = List.copyOf(sockets);
        sockets.removeAll(present);
        guard.lock(); // nothing passes meanwhile: no late answer slips through, and no new one is swallowed
        try {
            present.forEach(FaultProxy::closeQuietly);
            silent = false;
        } finally {
            guard.unlock();
        }
    }

    private static void closeQuietly(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            // It is of no use any more.
        }
    }

    @Override
    public void close() {
        try {
            listening.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        cut();
        thaw();
    }
}
