package io.locker.remote;

import io.locker.internal.tls.TlsOptions;
import io.locker.spi.BackendUri;
import io.locker.spi.HostPort;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A parsed {@code locker:} address. Its TLS options are null for plaintext. */
record RemoteAddress(
        List<HostPort> nodes, AccessToken token, @Nullable TlsOptions security) {
    static final int PORT = 7420;

    private static final Set<String> PARAMETERS = Set.of("token", "tokenFile", "ca", "cert", "key");

    /** Reads an address. */
    static RemoteAddress of(BackendUri uri) {
        uri.allowOnly(PARAMETERS);
        String rest = uri.rest();
        if (!rest.startsWith("//") || rest.length() == 2) {
            throw new IllegalArgumentException(
                    "A Locker server address must include a host, for example locker://localhost:" + PORT + ". address="
                            + uri);
        }
        String hosts = rest.endsWith("/") ? rest.substring(2, rest.length() - 1) : rest.substring(2);
        List<HostPort> nodes = uri.hosts(hosts, PORT, "locker://one:" + PORT + ",two:" + PORT);
        return new RemoteAddress(
                nodes, AccessToken.of(uri), TlsOptions.of(uri, uri.scheme().equals("lockers"), "lockers"));
    }
}
