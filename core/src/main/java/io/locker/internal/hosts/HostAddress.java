package io.locker.internal.hosts;

import io.locker.spi.HostPort;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A host at one of its IP addresses. A client connects to the IP address, and verifies certificates against the name.
 *
 * @param name the host as the user wrote it
 * @param ip one of several IP addresses; null if there is no choice, so that the driver resolves the name as usual
 */
public record HostAddress(HostPort name, @Nullable InetAddress ip) {
    /** Returns the host without a choice of IP address. No I/O. */
    public static HostAddress of(HostPort name) {
        return new HostAddress(name, null);
    }

    /** Returns the host at each of its IP addresses; never empty. Blocks for as long as the name server takes. */
    public static List<HostAddress> lookUp(HostPort name) {
        try {
            List<HostAddress> all = Stream.of(InetAddress.getAllByName(name.host()))
                    .distinct()
                    .map(ip -> new HostAddress(name, ip))
                    .toList();
            return all.size() > 1 ? all : List.of(of(name));
        } catch (UnknownHostException e) {
            return List.of(of(name)); // the attempt to connect reports it, or a proxy knows the name
        }
    }

    /** Returns whether a host is written as an IP address. */
    static boolean isLiteral(HostPort name) {
        return name.host().contains(":") || name.host().matches("[0-9.]+");
    }

    /** Connects to the first IP address of a host that accepts. The addresses share the time. */
    public static Socket connect(HostPort name, int timeoutMillis) throws IOException {
        List<HostAddress> all = lookUp(name);
        IOException first = null;
        for (HostAddress address : all) {
            Socket socket = new Socket();
            try {
                socket.connect(address.socketAddress(), Math.max(1, timeoutMillis / all.size()));
                return socket;
            } catch (IOException e) {
                socket.close();
                first = first == null ? e : first;
            }
        }
        throw Objects.requireNonNull(first);
    }

    /** Returns whether a failure shows only that nothing listens at this one of several addresses. */
    boolean isUnused(Throwable failure) {
        Throwable cause = failure.getCause();
        return ip != null && (failure instanceof ConnectException || (cause != null && isUnused(cause)));
    }

    /** Returns where to connect. Resolves the name if no IP address was chosen. */
    public InetSocketAddress socketAddress() {
        return ip == null ? new InetSocketAddress(name.host(), name.port()) : new InetSocketAddress(ip, name.port());
    }

    // Written out, because a new JVM is slow to link the methods that a record generates.
    @Override
    public boolean equals(Object other) {
        return other instanceof HostAddress that && name.equals(that.name) && Objects.equals(ip, that.ip);
    }

    @Override
    public int hashCode() {
        return 31 * name.hashCode() + Objects.hashCode(ip);
    }

    @Override
    public String toString() {
        return ip == null ? name.toString() : name + "/" + ip.getHostAddress();
    }
}
