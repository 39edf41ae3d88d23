package io.locker.remote;

import static java.net.HttpURLConnection.HTTP_OK;

import io.locker.internal.TlsOptions;
import io.locker.spi.HostPort;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URL;
import javax.net.ssl.HttpsURLConnection;
import org.jspecify.annotations.Nullable;

/**
 * Lets an address name a node's HTTP port instead of its gRPC port. The HTTP port reveals the gRPC port to any client,
 * without authentication. Only that port is trusted: the host stays the one in the address, for which the node must
 * also present a certificate.
 */
final class GrpcPortDiscovery {
    private static final String HEADER = "Locker-Grpc-Port";
    private static final int PATIENCE = 2_000;

    private GrpcPortDiscovery() {}

    /** Returns whether a failure suggests that the port speaks HTTP/1 instead of gRPC. */
    static boolean isLikely(Throwable why) {
        for (Throwable next = why; next != null; next = next.getCause()) {
            String said = String.valueOf(next.getMessage());
            // The first message occurs without TLS, the second with it.
            if (said.contains("First received frame was not SETTINGS") || said.contains("ALPN")) {
                return true;
            }
        }
        return false;
    }

    /** Asks an HTTP port for the node's gRPC address; returns null if it gets none. Blocks only briefly. */
    static @Nullable HostPort grpc(HostPort node, @Nullable TlsOptions security) {
        try {
            HttpURLConnection connection = connection(node, security);
            try {
                String port = connection.getResponseCode() == HTTP_OK ? connection.getHeaderField(HEADER) : null;
                HostPort other = port == null ? null : node.at(port).orElse(null);
                return node.equals(other) ? null : other;
            } finally {
                connection.disconnect();
            }
        } catch (IOException e) {
            return null; // the user gets the original gRPC error
        }
    }

    private static HttpURLConnection connection(HostPort node, @Nullable TlsOptions security) throws IOException {
        URL url = new URL(security == null ? "http" : "https", node.host(), node.port(), "/livez");
        HttpURLConnection connection = (HttpURLConnection) url.openConnection(Proxy.NO_PROXY);
        if (security != null && connection instanceof HttpsURLConnection secured) {
            secured.setSSLSocketFactory(security.load().context().getSocketFactory());
        }
        connection.setConnectTimeout(PATIENCE);
        connection.setReadTimeout(PATIENCE);
        connection.setInstanceFollowRedirects(false);
        return connection;
    }
}
