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
import javax.net.SocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * The sockets on which a client listens for notifications.
 *
 * <p>After each notification, the driver checks for another one by reading with a timeout of one millisecond, the
 * shortest that a socket allows. It therefore reports each notification a millisecond late. These sockets skip that
 * wait.
 */
final class NotificationSockets {
    private static final int DO_NOT_WAIT = 1;

    private NotificationSockets() {}

    /** Returns the class name by which the driver finds the factory. */
    static String factory() {
        return Factory.class.getName();
    }

    /** Public, because the driver creates it. */
    public static final class Factory extends SocketFactory {

        /** Creates the factory; called by the driver. */
        public Factory() {}

        @Override
        public Socket createSocket() {
            return new NotificationSocket();
        }

        @Override
        public Socket createSocket(String host, int port) throws IOException {
            return connected(new InetSocketAddress(host, port), null);
        }

        @Override
        public Socket createSocket(String host, int port, InetAddress from, int fromPort) throws IOException {
            return connected(new InetSocketAddress(host, port), new InetSocketAddress(from, fromPort));
        }

        @Override
        public Socket createSocket(InetAddress host, int port) throws IOException {
            return connected(new InetSocketAddress(host, port), null);
        }

        @Override
        public Socket createSocket(InetAddress host, int port, InetAddress from, int fromPort) throws IOException {
            return connected(new InetSocketAddress(host, port), new InetSocketAddress(from, fromPort));
        }

        private static Socket connected(SocketAddress to, @Nullable SocketAddress from) throws IOException {
            Socket socket = new NotificationSocket();
            boolean connected = false;
            try {
                socket.bind(from);
                socket.connect(to);
                connected = true;
                return socket;
            } finally {
                if (!connected) {
                    socket.close();
                }
            }
        }
    }

    /** A socket that treats the shortest read timeout as no wait at all. */
    private static final class NotificationSocket extends Socket {
        private volatile int millis;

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
                    if (millis == DO_NOT_WAIT && in.available() == 0) {
                        throw new SocketTimeoutException("There is nothing to read.");
                    }
                    return in.read(into, at, most);
                }
            };
        }
    }
}
