package io.locker.remote;

import io.locker.internal.failure.Causes;
import io.locker.internal.hosts.HostAddress;
import io.locker.internal.tls.TlsOptions;
import io.locker.spi.HostPort;
import java.io.IOException;
import java.net.Proxy;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * Lets an address name a node's HTTP port instead of its gRPC port. The HTTP port reveals the gRPC port to any client,
 * without authentication. Only that port is trusted: the host stays the one in the address, for which the node must
 * also present a certificate.
 */
final class GrpcPortDiscovery {
    private static final Pattern RESPONSE =
            Pattern.compile("(?is)HTTP/1\\.[01] 200 .*?\r\nLocker-Grpc-Port: *([0-9]+)\r\n");
    private static final int MAX_RESPONSE_BYTES = 8_192;
    private static final int PATIENCE = 2_000;

    private GrpcPortDiscovery() {}

    /** Returns whether a failure suggests that the port speaks HTTP/1 instead of gRPC. */
    static boolean isLikely(Throwable why) {
        // The first message occurs without TLS, the second with it.
        return Causes.of(why)
                .map(cause -> String.valueOf(cause.getMessage()))
                .anyMatch(said -> said.contains("First received frame was not SETTINGS") || said.contains("ALPN"));
    }

    /**
     * Asks an HTTP port for the node's gRPC address; returns null if it gets none. Blocks only briefly. The JDK's HTTP
     * clients would try only the first IP address of a name.
     */
    static @Nullable HostPort grpc(HostAddress address, @Nullable TlsOptions security) {
        HostPort node = address.name();
        try (Socket plain = new Socket(Proxy.NO_PROXY)) {
            plain.connect(address.socketAddress(), PATIENCE);
            plain.setSoTimeout(PATIENCE);
            Socket socket = security == null ? plain : secure(plain, node, security);
            socket.getOutputStream()
                    .write(("GET /livez HTTP/1.1\r\nHost: " + node + "\r\nConnection: close\r\n\r\n")
                            .getBytes(StandardCharsets.US_ASCII));
            Matcher port = RESPONSE.matcher(
                    new String(socket.getInputStream().readNBytes(MAX_RESPONSE_BYTES), StandardCharsets.US_ASCII));
            HostPort other = port.lookingAt() ? node.at(port.group(1)).orElse(null) : null;
            return node.equals(other) ? null : other;
        } catch (IOException e) {
            return null; // the user gets the original gRPC error
        }
    }

    private static Socket secure(Socket plain, HostPort node, TlsOptions security) throws IOException {
        SSLSocket tls = (SSLSocket)
                security.load().context().getSocketFactory().createSocket(plain, node.host(), node.port(), true);
        SSLParameters parameters = tls.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        tls.setSSLParameters(parameters);
        return tls;
    }
}
