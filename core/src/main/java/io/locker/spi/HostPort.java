package io.locker.spi;

import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The host and port in a backend's address: {@code host}, {@code host:port} or, for an IPv6 address,
 * {@code [address]:port}. The host is not resolved.
 *
 * @param host a host name or IP address, without brackets
 * @param port the port, from 1 to 65535
 */
public record HostPort(String host, int port) {
    /** Matches any name that a resolver might accept, except for characters that are special in an address. */
    private static final Pattern HOST = Pattern.compile("[^\\s\\p{Cntrl}/@\\[\\]]+");

    private static final Pattern DIGITS = Pattern.compile("[0-9]{1,5}");
    private static final int GREATEST = 65_535;

    /**
     * Validates the components.
     *
     * @param host a host name or IP address, without brackets
     * @param port the port, from 1 to 65535
     * @throws IllegalArgumentException if the port is out of range, or the host contains invalid characters
     */
    public HostPort {
        Objects.requireNonNull(host, "host");
        if (!HOST.matcher(host).matches()) {
            throw new IllegalArgumentException("A host must be a host name or an IP address. host=" + host);
        }
        if (port < 1 || port > GREATEST) {
            throw new IllegalArgumentException("A port must be between 1 and " + GREATEST + ". port=" + port);
        }
    }

    /**
     * Parses a host with an optional port.
     *
     * @param text the text, in one of the forms listed for this class
     * @param usual the default port
     * @return the host and port; empty if the text is malformed
     */
    public static Optional<HostPort> parse(String text, int usual) {
        Objects.requireNonNull(text, "text");
        int colon = text.lastIndexOf(':');
        boolean hasPort = colon > text.lastIndexOf(']');
        String host = hasPort ? text.substring(0, colon) : text;
        String port = hasPort ? text.substring(colon + 1) : "";
        if (host.startsWith("[") && host.endsWith("]")) {
            host = host.substring(1, host.length() - 1);
        } else if (host.contains(":")) {
            return Optional.empty();
        }
        return of(host, port.isEmpty() ? Integer.toString(usual) : port);
    }

    /**
     * Returns the same host with another port.
     *
     * @param text the port number
     * @return the host and port; empty if the text is not a valid port number
     */
    public Optional<HostPort> at(String text) {
        Objects.requireNonNull(text, "text");
        return of(host, text);
    }

    private static Optional<HostPort> of(String host, String port) {
        int number = DIGITS.matcher(port).matches() ? Integer.parseInt(port) : 0;
        return number < 1 || number > GREATEST || !HOST.matcher(host).matches()
                ? Optional.empty()
                : Optional.of(new HostPort(host, number));
    }

    // Written out, because a new JVM is slow to link the methods that a record generates.
    @Override
    public boolean equals(Object other) {
        return other instanceof HostPort that && host.equals(that.host) && port == that.port;
    }

    @Override
    public int hashCode() {
        return 31 * host.hashCode() + port;
    }

    /** Returns {@code host:port}, with brackets around an IPv6 address. */
    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
