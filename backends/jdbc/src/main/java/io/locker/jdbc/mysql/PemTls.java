package io.locker.jdbc.mysql;

import io.locker.internal.tls.TlsOptions;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.mariadb.jdbc.Configuration;
import org.mariadb.jdbc.HostAddress;
import org.mariadb.jdbc.export.ExceptionFactory;
import org.mariadb.jdbc.plugin.tls.main.DefaultTlsSocketPlugin;

/** Gives MariaDB's driver the PEM files of an address, in the formats that Locker's other backends accept. */
final class PemTls {
    /** The name of the plugin, and of the driver property that holds the loaded files. */
    static final String NAME = "lockerPem";

    private PemTls() {}

    /** Public, because the driver finds it as a service. The driver still verifies the host name. */
    public static final class Plugin extends DefaultTlsSocketPlugin {

        /** Creates the plugin; called by the service loader. */
        public Plugin() {}

        @Override
        public String type() {
            return NAME;
        }

        @Override
        public TrustManager[] getTrustManager(Configuration settings, ExceptionFactory errors, HostAddress host)
                throws SQLException {
            Optional<TrustManagerFactory> trust = files(settings).trustManagers();
            return trust.isPresent() ? trust.get().getTrustManagers() : super.getTrustManager(settings, errors, host);
        }

        @Override
        public KeyManager[] getKeyManager(Configuration settings, ExceptionFactory errors) throws SQLException {
            Optional<KeyManagerFactory> keys = files(settings).keyManagers();
            return keys.isPresent() ? keys.get().getKeyManagers() : super.getKeyManager(settings, errors);
        }

        private static TlsOptions.Loaded files(Configuration settings) {
            return (TlsOptions.Loaded)
                    Objects.requireNonNull(settings.nonMappedOptions().get(NAME));
        }
    }
}
