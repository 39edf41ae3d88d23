package io.locker.benchmarks.lab;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.stream.LongStream;

/** Measures what a {@link DelayProxy} really adds. Its timer fires late, and its threads have to wake up. */
public final class AddedRoundTrip {
    private static final int TRIPS = 300;
    private static final int PATIENCE_MILLIS = 60_000;

    private AddedRoundTrip() {}

    /** Returns the median nanoseconds in which a byte passes through a proxy and back. */
    public static long measure(Duration delay) throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket listening = new ServerSocket(0, 1, loopback);
                DelayProxy proxy = new DelayProxy(listening.getLocalPort(), delay);
                Socket client = new Socket(loopback, proxy.port());
                Socket server = listening.accept()) {
            client.setSoTimeout(PATIENCE_MILLIS);
            server.setSoTimeout(PATIENCE_MILLIS);
            LongStream.Builder trips = LongStream.builder();
            for (int i = 0; i < TRIPS; i++) {
                long begin = System.nanoTime();
                client.getOutputStream().write(1);
                server.getOutputStream().write(server.getInputStream().read());
                client.getInputStream().skipNBytes(1);
                trips.add(System.nanoTime() - begin);
            }
            return Samples.of(trips.build()).median();
        }
    }
}
