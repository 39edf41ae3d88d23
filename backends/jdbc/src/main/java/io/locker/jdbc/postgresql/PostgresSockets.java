package io.locker.jdbc.postgresql;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.Properties;
import javax.net.SocketFactory;
import org.jspecify.annotations.Nullable;
import org.postgresql.Driver;
import org.postgresql.PGProperty;

/**
 * Sockets that connect to a chosen IP address, or on which a client listens for notifications. The driver still sees
 * the host name, which it needs for TLS, Kerberos and {@code ~/.pgpass}.
 *
 * <p>After each notification, the driver checks for another one by reading with a timeout of one millisecond, the
 * shortest that a socket allows. It therefore reports each notification a millisecond late. A listener's sockets skip
 * that wait.
 */
final class PostgresSockets {
    private static final int DO_NOT_WAIT = 1;
    private static final String IP_ADDRESS = "lockerIpAddress";
    private static final String LISTENS = "lockerListens";

    private PostgresSockets() {}

    /** Returns false if the driver has a class loader that cannot find Locker, as in some application servers. */
    static boolean areVisibleToDriver() {
        try {
            return Class.forName(Factory.class.getName(), false, Driver.class.getClassLoader()) == Factory.class;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    /** Makes the driver use these sockets. Without an IP address, it resolves the name itself. */
    static void configure(Properties settings, @Nullable InetAddress ip, boolean listens) {
        PGProperty.SOCKET_FACTORY.set(settings, Factory.class.getName());
        settings.setProperty(LISTENS, Boolean.toString(listens));
        if (ip != null) {
            settings.setProperty(IP_ADDRESS, ip.getHostAddress());
        }
    }

    /** Public, because the driver creates it. The driver asks only for unconnected sockets. */
    public static final class Factory extends SocketFactory {

        private final @Nullable String ip;
        private final boolean listens;

        /** Creates the factory; called by the driver. */
        public Factory(Properties settings) {
            ip = settings.getProperty(IP_ADDRESS);
            listens = Boolean.parseBoolean(settings.getProperty(LISTENS));
        }

        @Override
        public Socket createSocket() {
            return listens ? new NotificationSocket(ip) : new DirectedSocket(ip);
        }

        @Override
        public Socket createSocket(String host, int port) throws IOException {
            return new Socket(host, port);
        }

        @Override
        public Socket createSocket(String host, int port, InetAddress from, int fromPort) throws IOException {
            return new Socket(host, port, from, fromPort);
        }

        @Override
        public Socket createSocket(InetAddress host, int port) throws IOException {
            return new Socket(host, port);
        }

        @Override
        public Socket createSocket(InetAddress host, int port, InetAddress from, int fromPort) throws IOException {
            return new Socket(host, port, from, fromPort);
        }
    }

    /** A socket that connects to the chosen IP address, unless the driver leaves the name to a SOCKS proxy. */
    private static class DirectedSocket extends Socket {
        private final @Nullable String ip;

        DirectedSocket(@Nullable String ip) {
            this.ip = ip;
        }

        @Override
        public void connect(SocketAddress to, int timeout) throws IOException {
            super.connect(
                    ip != null && to instanceof InetSocketAddress named && !named.isUnresolved()
                            ? new InetSocketAddress(ip, named.getPort())
                            : to,
                    timeout);
        }
    }

    /** A socket that treats the shortest read timeout as no wait at all. */
    private static final class NotificationSocket extends DirectedSocket {
        private volatile int millis;

        NotificationSocket(@Nullable String ip) {
            super(ip);
        }

        // A single thread both reads and sets the timeout.
        @Override
        @SuppressWarnings("UnsynchronizedOverridesSynchronized")
        public void setSoTimeout(int timeout) throws SocketException {
            super.setSoTimeout(timeout);
            millis = timeout;
        }

        @Override
        public InputStream getInputStream() throws IOException {
            return new FilterInputStream(super.getInputStream()) {
                @Override
                public int read(byte[] into, int at, int most) throws IOException {
                    while (millis == DO_NOT_WAIT) {
                        if (in.available() == 0) {
                            throw new SocketTimeoutException("There is nothing to read.");
                        }
                        try {
                            return in.read(into, at, most);
                        } catch (SocketTimeoutException paused) {
                            // Java 25 times out without reading if the thread is held up for that millisecond.
                        }
                    }
                    return in.read(into, at, most);
                }
            };
        }
    }
}
