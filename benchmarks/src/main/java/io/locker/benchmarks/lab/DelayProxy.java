package io.locker.benchmarks.lab;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/**
 * Adds time to each round trip to a server, and counts the requests and bytes that pass.
 *
 * <p>Only the clients' bytes are delayed. That takes one timer instead of two, and clients cannot tell the difference,
 * because every way from a client to a client has as many steps to the server as back.
 */
public final class DelayProxy implements AutoCloseable {
    private static final int BUFFER = 65_536;

    private final ServerSocket listening = new ServerSocket(0, 200, InetAddress.getLoopbackAddress());
    private final ExecutorService readers = Executors.newCachedThreadPool();
    /** One thread, so that bytes keep their order. */
    private final ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();

    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final LongAdder requests = new LongAdder();
    private final LongAdder bytes = new LongAdder();
    private final WireProtocol protocol;
    private final long delayNanos;

    /** Starts a proxy to a port on the loopback address. It counts no requests. */
    public DelayProxy(int serverPort, Duration roundTrip) throws IOException {
        this(new InetSocketAddress(InetAddress.getLoopbackAddress(), serverPort), roundTrip, WireProtocol.UNKNOWN);
    }

    /** Starts a proxy that listens on the loopback address. */
    public DelayProxy(InetSocketAddress server, Duration roundTrip, WireProtocol protocol) throws IOException {
        this.protocol = protocol;
        delayNanos = roundTrip.toNanos();
        Future<?> _ = readers.submit(() -> accept(server));
    }

    public int port() {
        return listening.getLocalPort();
    }

    /** Returns the number of requests that clients have sent. */
    public long requests() {
        return requests.sum();
    }

    /** Returns the number of bytes that have passed in both directions, without the headers of TCP. */
    public long bytes() {
        return bytes.sum();
    }

    /** Ends with an exception when the proxy is closed. */
    private boolean accept(InetSocketAddress address) throws IOException {
        while (true) {
            Socket client = listening.accept();
            sockets.add(client);
            Future<?> _ = readers.submit(() -> forwardRequests(client, address));
        }
    }

    private long forwardRequests(Socket client, InetSocketAddress address) throws IOException {
        Socket server = new Socket();
        sockets.add(server);
        try {
            server.connect(address);
            server.setTcpNoDelay(true);
            client.setTcpNoDelay(true);
            Future<?> _ = readers.submit(() -> forwardAnswers(server, client));
            InputStream sent = new BufferedInputStream(new ForwardedStream(client, server), BUFFER);
            protocol.countRequests(new DataInputStream(sent), requests::increment);
            return sent.transferTo(OutputStream.nullOutputStream());
        } finally {
            later(() -> {
                server.close();
                client.close();
                return sockets.remove(server) && sockets.remove(client);
            });
        }
    }

    private boolean forwardAnswers(Socket server, Socket client) throws IOException {
        try (client) {
            InputStream answers = server.getInputStream();
            byte[] buffer = new byte[BUFFER];
            for (int count = answers.read(buffer); count >= 0; count = answers.read(buffer)) {
                bytes.add(count);
                client.getOutputStream().write(buffer, 0, count);
            }
            return true;
        }
    }

    private void later(Callable<Boolean> step) {
        Future<?> _ = writer.schedule(step, delayNanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public void close() throws IOException {
        listening.close();
        readers.shutdown();
        writer.shutdownNow();
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    /** A client's bytes. Reading them also sends them on to the server. */
    private final class ForwardedStream extends InputStream {
        private final InputStream from;
        private final OutputStream to;

        ForwardedStream(Socket client, Socket server) throws IOException {
            from = client.getInputStream();
            to = server.getOutputStream();
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            int count = from.read(buffer, offset, length);
            if (count > 0) {
                byte[] copy = Arrays.copyOfRange(buffer, offset, offset + count);
                bytes.add(count);
                later(() -> {
                    to.write(copy);
                    return true;
                });
            }
            return count;
        }
    }
}
