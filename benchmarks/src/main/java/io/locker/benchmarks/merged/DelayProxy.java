package io.locker.benchmarks.merged;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Puts a server on this machine at a distance: all bytes arrive late by the same time, in both directions. */
final class DelayProxy implements AutoCloseable {
    private final ServerSocket listening = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final ExecutorService readers = Executors.newCachedThreadPool();
    /** One thread, so that bytes keep their order. */
    private final ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();

    private final long oneWayNanos;

    DelayProxy(int serverPort, Duration roundTrip) throws IOException {
        oneWayNanos = roundTrip.toNanos() / 2;
        Future<?> unused = readers.submit(() -> accept(serverPort));
    }

    int port() {
        return listening.getLocalPort();
    }

    /** Ends with an exception when the proxy is closed. */
    private boolean accept(int serverPort) throws IOException {
        while (true) {
            Socket client = listening.accept();
            Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort);
            Future<?> unused = readers.submit(() -> forward(client, server));
            unused = readers.submit(() -> forward(server, client));
        }
    }

    private boolean forward(Socket from, Socket to) throws IOException {
        try (to) {
            to.setTcpNoDelay(true);
            byte[] buffer = new byte[65_536];
            int count = from.getInputStream().read(buffer);
            while (count >= 0) {
                byte[] bytes = Arrays.copyOf(buffer, count);
                Future<?> unused = writer.schedule(() -> write(to, bytes), oneWayNanos, TimeUnit.NANOSECONDS);
                count = from.getInputStream().read(buffer);
            }
            return true;
        }
    }

    private static boolean write(Socket to, byte[] bytes) throws IOException {
        to.getOutputStream().write(bytes);
        return true;
    }

    @Override
    public void close() throws IOException {
        listening.close();
        readers.shutdown();
        writer.shutdownNow();
    }
}
