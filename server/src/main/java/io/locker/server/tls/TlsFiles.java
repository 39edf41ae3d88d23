package io.locker.server.tls;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The PEM files that configure TLS.
 *
 * @param certificates the server's certificate, followed by its intermediate certificates
 * @param key its unencrypted key
 * @param trusted the CA certificates for clients or other nodes; empty if no certificate is requested
 */
public record TlsFiles(Path certificates, Path key, Optional<Path> trusted, ClientAuth clientAuth) {
    /**
     * Validates the components.
     *
     * @throws IllegalArgumentException if client certificates are requested without CA certificates
     */
    public TlsFiles {
        if (clientAuth != ClientAuth.NONE && trusted.isEmpty()) {
            throw new IllegalArgumentException(
                    "Client certificates are requested, but no CA file is set to verify them. certificates="
                            + certificates);
        }
    }
}
