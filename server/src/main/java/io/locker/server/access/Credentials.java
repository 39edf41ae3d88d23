package io.locker.server.access;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.security.cert.X509Certificate;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The credentials that a client presents. They are never printed. */
public final class Credentials {
    private static final String BEARER = "bearer ";

    private final String from;
    private final @Nullable String authorization;
    private final @Nullable X509Certificate certificate;

    /**
     * Creates the credentials.
     *
     * @param from the client's address, for logs
     * @param authorization the header {@code authorization}; null if there is none
     * @param certificate the client's verified certificate; null if it presented none
     */
    public Credentials(String from, @Nullable String authorization, @Nullable X509Certificate certificate) {
        this.from = from;
        this.authorization = authorization;
        this.certificate = certificate;
    }

    String from() {
        return from;
    }

    boolean hasAuthorization() {
        return authorization != null;
    }

    /** Returns the token; empty if the client presented other credentials. */
    Optional<String> token() {
        String header = authorization;
        return header != null && header.toLowerCase(Locale.ROOT).startsWith(BEARER)
                ? Optional.of(header.substring(BEARER.length()).strip())
                : Optional.empty();
    }

    Optional<X509Certificate> certificate() {
        return Optional.ofNullable(certificate);
    }

    /** Returns only the client's address. */
    @Override
    public String toString() {
        return "Credentials[from=" + from + "]";
    }

    /** Returns the IP address of a client's socket, for display. */
    public static String addressOf(@Nullable SocketAddress client) {
        return client instanceof InetSocketAddress internet && internet.getAddress() != null
                ? internet.getAddress().getHostAddress()
                : String.valueOf(client);
    }
}
