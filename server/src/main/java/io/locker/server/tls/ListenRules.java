package io.locker.server.tls;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The rules for where a server may listen. Beyond this machine, clients require TLS and access control, and peers
 * require mutual TLS, unless the server is explicitly configured as insecure.
 */
public final class ListenRules {
    private static final Pattern LOOPBACK_4 = Pattern.compile("127(\\.\\d{1,3}){3}");

    private ListenRules() {}

    /** The kind of caller that connects to a port. */
    public enum Audience {
        /** Clients, which authenticate with a token or a certificate. */
        CLIENTS,
        /** Other nodes of the cluster, which have full access. */
        NODES
    }

    /**
     * A port on which the server would listen.
     *
     * @param option the option that sets the address, for error messages
     * @param host the address without the port
     * @param tls the certificates; empty for none
     */
    public record Listener(String option, String host, Audience audience, Optional<TlsFiles> tls) {}

    /**
     * Checks where a server would listen.
     *
     * @param insecure whether the server is explicitly allowed to listen without protection
     * @throws IllegalArgumentException if the server must not listen there; the message describes what is missing
     */
    public static void check(List<Listener> listeners, boolean accessControl, boolean insecure) {
        for (Listener listener : listeners) {
            Optional<String> missing = missing(listener, accessControl);
            if (missing.isPresent() && !insecure && !isLoopback(listener.host())) {
                throw new IllegalArgumentException(
                        "The server refuses to accept remote connections without protection; configure the missing"
                                + " protection, or use --insecure. option=" + listener.option() + " address=\""
                                + listener.host()
                                + "\" missing=\"" + missing.get() + "\"");
            }
        }
    }

    private static Optional<String> missing(Listener listener, boolean accessControl) {
        if (listener.tls().isEmpty()) {
            return Optional.of(
                    listener.audience() == Audience.CLIENTS && !accessControl ? "TLS, access control" : "TLS");
        }
        if (listener.audience() == Audience.CLIENTS) {
            return accessControl ? Optional.empty() : Optional.of("access control");
        }
        boolean mutual = listener.tls().get().clientAuth() == ClientAuth.REQUIRE;
        return mutual ? Optional.empty() : Optional.of("certificates of other nodes");
    }

    /**
     * Returns whether only this machine can reach an address. Performs no look-up, because a name other than localhost
     * can resolve to anything.
     *
     * @param host a host name or IP address, without the port
     */
    public static boolean isLoopback(String host) {
        String plain = host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
        return plain.toLowerCase(Locale.ROOT).equals("localhost")
                || plain.equals("::1")
                || plain.equals("0:0:0:0:0:0:0:1")
                || LOOPBACK_4.matcher(plain).matches();
    }
}
