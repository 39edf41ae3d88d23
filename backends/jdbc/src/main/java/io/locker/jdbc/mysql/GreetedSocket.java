package io.locker.jdbc.mysql;

import io.locker.internal.hosts.HostAddress;
import io.locker.jdbc.connection.Connections;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.mariadb.jdbc.Configuration;
import org.mariadb.jdbc.Driver;
import org.mariadb.jdbc.util.ConfigurableSocketFactory;

/**
 * A connected socket that has looked at the server's greeting, and leaves it unread for MariaDB's driver.
 *
 * <p>The driver has no mode that merely prefers TLS, and drops the handshake if the server offers none. A server blocks
 * a whole machine after {@code max_connect_errors} dropped handshakes, so the mode must be chosen from the greeting.
 */
final class GreetedSocket extends Socket {
    /** The driver property that holds the socket. */
    private static final String PROPERTY = "lockerSocket";

    private static final int HEADER_BYTES = 4;
    private static final int LONGEST_GREETING = 1_024;
    private static final int ERROR_PACKET = 0xff;

    /** The thread id, the first part of the nonce and a filler, which follow the server's version. */
    private static final int BYTES_BEFORE_CAPABILITIES = 4 + 8 + 1;

    private static final int CLIENT_SSL = 0x800;

    private @Nullable InputStream input;
    private boolean offersTls;

    private GreetedSocket() {}

    /**
     * Returns false if the driver has a class loader that cannot find Locker, as in some application servers, or is a
     * module, which does not export the factory's superclass.
     */
    static boolean isVisibleToDriver() {
        try {
            return Class.forName(Factory.class.getName(), false, Driver.class.getClassLoader()) == Factory.class;
        } catch (ClassNotFoundException | IllegalAccessError e) {
            return false;
        }
    }

    static GreetedSocket connect(HostAddress host, long deadline) throws SQLException {
        GreetedSocket socket = new GreetedSocket();
        try {
            socket.connect(host.socketAddress(), Connections.millisUntil(deadline));
            socket.setSoTimeout(Connections.millisUntil(deadline));
            socket.peekAtGreeting();
            return socket;
        } catch (IOException e) {
            socket.closeQuietly();
            throw new SQLException("The server sent no greeting. host=" + host + " error=" + e, "08000", e);
        }
    }

    private void peekAtGreeting() throws IOException {
        InputStream in = super.getInputStream();
        byte[] header = read(in, HEADER_BYTES);
        int length = ByteBuffer.wrap(header).order(ByteOrder.LITTLE_ENDIAN).getInt() & 0xffffff;
        if (length == 0 || length > LONGEST_GREETING) {
            throw new IOException("The server does not speak the MySQL protocol.");
        }
        byte[] greeting = read(in, length);
        offersTls = !lacksTls(greeting);
        byte[] packet = ByteBuffer.allocate(HEADER_BYTES + length)
                .put(header)
                .put(greeting)
                .array();
        input = new SequenceInputStream(new ByteArrayInputStream(packet), in);
    }

    private static byte[] read(InputStream in, int length) throws IOException {
        byte[] bytes = in.readNBytes(length);
        if (bytes.length < length) {
            throw new EOFException("The server closed the connection.");
        }
        return bytes;
    }

    /** Returns false for an error or a malformed greeting, which the driver then reports. */
    private static boolean lacksTls(byte[] greeting) {
        int versionEnd = 1;
        while (versionEnd < greeting.length && greeting[versionEnd] != 0) {
            versionEnd++;
        }
        int capabilities = versionEnd + 1 + BYTES_BEFORE_CAPABILITIES;
        return capabilities + Short.BYTES <= greeting.length
                && Byte.toUnsignedInt(greeting[0]) != ERROR_PACKET
                && (ByteBuffer.wrap(greeting).order(ByteOrder.LITTLE_ENDIAN).getShort(capabilities) & CLIENT_SSL) == 0;
    }

    /** Makes the driver use this socket, and without TLS if that is optional and the server offers none. */
    void configure(Properties properties, boolean isTlsOptional) {
        properties.setProperty("socketFactory", Factory.class.getName());
        properties.putAll(Map.of(PROPERTY, this));
        if (isTlsOptional && !offersTls) {
            properties.setProperty("sslMode", "disable");
        }
    }

    @Override
    public InputStream getInputStream() {
        return Objects.requireNonNull(input);
    }

    void closeQuietly() {
        try {
            close();
        } catch (IOException e) {
            // The socket is not used again.
        }
    }

    /** Hands the socket to the driver. Public, because the driver creates it. */
    public static final class Factory extends ConfigurableSocketFactory {
        private @Nullable Socket socket;

        /** Creates the factory; called by the driver. */
        public Factory() {}

        @Override
        public void setConfiguration(Configuration settings, String host) {
            socket = (Socket) settings.nonMappedOptions().get(PROPERTY);
        }

        @Override
        public Socket createSocket() {
            return Objects.requireNonNull(socket);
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
}
