package io.locker.rabbitmq;

import io.locker.internal.credentials.Authority;
import io.locker.internal.credentials.Credentials;
import io.locker.internal.credentials.PasswordSource;
import io.locker.internal.tls.TlsOptions;
import io.locker.internal.tls.UnenforcedTls;
import io.locker.spi.BackendUri;
import io.locker.spi.HostPort;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A parsed {@code rabbitmq:} address.
 *
 * @param nodes the nodes of the cluster, tried in this order
 * @param maxBytes the retention limit for a stream that this client creates
 * @param tls the files for TLS; null without TLS
 */
record RabbitAddress(
        List<HostPort> nodes,
        Credentials login,
        String vhost,
        String stream,
        long maxBytes,
        @Nullable TlsOptions tls) {
    /** The minimum retention of a stream: more than a typical snapshot plus the entries until the next one. */
    static final long LEAST_BYTES = 100_000_000L;

    private static final long USUAL_BYTES = 500_000_000L;
    private static final int PORT = 5672;
    private static final int TLS_PORT = 5671;
    private static final Set<String> PARAMETERS =
            Set.of("stream", "maxBytes", "ca", "cert", "key", PasswordSource.PARAMETER);

    /** Reads an address whose password comes from the given source, unless that is null. */
    static RabbitAddress of(BackendUri uri, @Nullable PasswordSource password) {
        uri.allowOnly(PARAMETERS);
        Authority authority = Authority.of(uri, "rabbitmq://one:5672,two:5672/");
        boolean tls = uri.scheme().equals("rabbitmqs");
        String vhost = authority.pathName();
        Map<String, String> parameters = uri.parameters();
        RabbitAddress address = new RabbitAddress(
                authority.hosts(tls ? TLS_PORT : PORT),
                authority.userAndPassword(password).orElse(new Credentials("guest", "guest")),
                vhost.isEmpty() ? "/" : vhost,
                stream(parameters.getOrDefault("stream", "locker")),
                maxBytes(parameters.get("maxBytes")),
                TlsOptions.of(uri, tls, "rabbitmqs"));
        if (!tls) {
            UnenforcedTls.check(uri, parameters, "rabbitmqs://");
        }
        return address;
    }

    private static String stream(String name) {
        if (!name.matches("[A-Za-z0-9_.:/-]{1,200}") || name.startsWith("amq.")) {
            throw new IllegalArgumentException(
                    "The parameter 'stream' must have 1 to 200 characters from [A-Za-z0-9_.:/-] and must not"
                            + " begin with amq. stream=" + name);
        }
        return name;
    }

    private static long maxBytes(@Nullable String text) {
        if (text == null) {
            return USUAL_BYTES;
        }
        if (!text.matches("[0-9]{1,18}") || Long.parseLong(text) < LEAST_BYTES) {
            throw new IllegalArgumentException(
                    "The parameter 'maxBytes' must be a number of bytes that is not less than the minimum. maxBytes="
                            + text
                            + " atLeast=" + LEAST_BYTES);
        }
        return Long.parseLong(text);
    }

    /** Returns a description of the stream that is safe to print. */
    String shown() {
        return "stream=" + stream + " vhost=" + vhost;
    }
}
