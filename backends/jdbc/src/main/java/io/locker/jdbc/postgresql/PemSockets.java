package io.locker.jdbc.postgresql;

import io.locker.internal.tls.TlsOptions;
import java.nio.file.Path;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGProperty;
import org.postgresql.ssl.WrappedFactory;

/** TLS with certificates in the PEM formats that Locker's other backends accept. */
final class PemSockets {
    private PemSockets() {}

    /** Public, because the driver creates one for each connection. */
    public static final class Factory extends WrappedFactory {

        /** Reads the certificate files that the driver's settings name. */
        public Factory(Properties settings) {
            TlsOptions files = new TlsOptions(
                    path(settings, PGProperty.SSL_ROOT_CERT),
                    path(settings, PGProperty.SSL_CERT),
                    path(settings, PGProperty.SSL_KEY));
            factory = files.load().context().getSocketFactory();
        }

        private static @Nullable Path path(Properties settings, PGProperty setting) {
            String file = setting.getOrNull(settings);
            return file == null ? null : Path.of(file);
        }
    }
}
