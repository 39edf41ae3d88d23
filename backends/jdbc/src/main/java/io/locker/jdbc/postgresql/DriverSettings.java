package io.locker.jdbc.postgresql;

import io.locker.internal.tls.TlsOptions;
import io.locker.internal.tls.UnenforcedTls;
import io.locker.spi.BackendUri;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.postgresql.PGProperty;
import org.postgresql.ssl.DefaultJavaSSLFactory;

/** Translates the parameters of an address, in the spelling of pgjdbc, libpq or Locker, into pgjdbc's settings. */
final class DriverSettings {
    private static final String SSL = PGProperty.SSL.getName();
    private static final String SSL_MODE = PGProperty.SSL_MODE.getName();
    private static final String ROOT_CERT = PGProperty.SSL_ROOT_CERT.getName();
    private static final String SSL_FACTORY = PGProperty.SSL_FACTORY.getName();
    private static final String VERIFY_FULL = "verify-full";

    /** The parameters of libpq whose values mean the same to pgjdbc. */
    private static final Map<String, String> LIBPQ_NAMES = Map.of(
            "application_name", "ApplicationName",
            "channel_binding", "channelBinding",
            "connect_timeout", "connectTimeout",
            "gssencmode", "gssEncMode",
            "krbsrvname", "kerberosServerName",
            "require_auth", "requireAuth",
            "sslnegotiation", "sslNegotiation");

    /** Tuning for libpq and hints for other clients. None of them selects a database or protects a connection. */
    private static final Set<String> IGNORED = Set.of(
            "client_encoding",
            "fallback_application_name",
            "keepalives",
            "keepalives_count",
            "keepalives_idle",
            "keepalives_interval",
            "load_balance_hosts",
            "sslcompression",
            "tcp_user_timeout",
            "connection_limit",
            "pgbouncer",
            "pool_timeout",
            "supa",
            "uselibpqcompat");

    private final BackendUri uri;
    private final Map<String, String> settings = new LinkedHashMap<>();

    private DriverSettings(BackendUri uri) {
        this.uri = uri;
    }

    /** Returns the settings for all parameters except those that the caller handles. */
    static Map<String, String> of(BackendUri uri, Set<String> handled) {
        DriverSettings translation = new DriverSettings(uri);
        uri.parameters().forEach((name, value) -> {
            if (name.equals("target_session_attrs")) {
                translation.selectServer(value);
            } else if (!handled.contains(name) && !IGNORED.contains(name) && !TlsOptions.PARAMETERS.contains(name)) {
                translation.put(name, value, handled);
            }
        });
        translation.applyPemFiles();
        translation.applySystemTrust();
        translation.applySslSwitch();
        translation.applyRootCertificate();
        return translation.settings;
    }

    private void put(String name, String value, Set<String> handled) {
        String driverName = LIBPQ_NAMES.getOrDefault(name, name);
        if (PGProperty.forName(driverName) == null) {
            throw new IllegalArgumentException(
                    "The address has a parameter that neither this backend nor pgjdbc supports. "
                            + uri.describeUnknown(name, handled));
        }
        // The driver takes a mode in any letter case, so the rules below must too.
        settings.put(driverName, driverName.equals(SSL_MODE) ? value.toLowerCase(Locale.ROOT) : value);
    }

    private void selectServer(String attributes) {
        switch (attributes) {
            case "read-write", "primary" ->
                settings.put(PGProperty.TARGET_SERVER_TYPE.getName(), PostgresAddress.PRIMARY);
            case "any" -> {}
            default ->
                throw new IllegalArgumentException(
                        "The parameter target_session_attrs must be read-write, primary or any, because locks need the"
                                + " primary. address=" + uri);
        }
    }

    private void applyPemFiles() {
        if (TlsOptions.PARAMETERS.stream().noneMatch(uri.parameters()::containsKey)) {
            return;
        }
        settings.putIfAbsent(SSL_MODE, VERIFY_FULL);
        settings.replace(SSL_MODE, "require", "verify-ca");
        if (!settings.getOrDefault(SSL_MODE, "").startsWith("verify-")) {
            throw new IllegalArgumentException(
                    "The parameter 'sslmode' must be require or stronger if ca, cert or key is set. address=" + uri);
        }
        TlsOptions.of(uri, true, uri.scheme()); // Validates the parameters.
        uri.file("ca").ifPresent(file -> settings.put(ROOT_CERT, file.toString()));
        uri.file("cert").ifPresent(file -> settings.put(PGProperty.SSL_CERT.getName(), file.toString()));
        uri.file("key").ifPresent(file -> {
            settings.put(PGProperty.SSL_KEY.getName(), file.toString());
            settings.put(SSL_FACTORY, PemSockets.Factory.class.getName());
        });
        if (uri.file("ca").isPresent() && !driverMayPresentCertificate()) {
            settings.putIfAbsent(SSL_FACTORY, PemSockets.Factory.class.getName());
        }
    }

    /** Only the driver's own factory finds the client certificates that libpq's settings and default files name. */
    private boolean driverMayPresentCertificate() {
        return settings.containsKey(PGProperty.SSL_KEY.getName())
                || settings.containsKey(PGProperty.SSL_CERT.getName())
                || Files.exists(Path.of(System.getProperty("user.home"), ".postgresql"))
                || System.getenv("APPDATA") != null;
    }

    /** By itself, pgjdbc does not know libpq's {@code sslrootcert=system}. */
    private void applySystemTrust() {
        if (settings.remove(ROOT_CERT, "system")) {
            settings.putIfAbsent(SSL_FACTORY, DefaultJavaSSLFactory.class.getName());
            if (!settings.computeIfAbsent(SSL_MODE, name -> VERIFY_FULL).equals(VERIFY_FULL)) {
                throw new IllegalArgumentException(
                        "The parameter 'sslmode' must be verify-full with sslrootcert=system. address=" + uri);
            }
        }
    }

    /**
     * Other clients take a mode or {@code 1} for {@code ssl}, whereas pgjdbc takes any value but {@code true} for
     * false. A mode that other parameters have selected takes precedence, as it does in the driver.
     */
    private void applySslSwitch() {
        String value = settings.remove(SSL);
        if (value == null || UnenforcedTls.allowsPlainText(value)) {
            return;
        }
        String word = value.toLowerCase(Locale.ROOT).replaceAll("[-_ ]", "");
        if (word.equals("verifyca")) {
            settings.putIfAbsent(SSL_MODE, "verify-ca");
        } else {
            settings.putIfAbsent(SSL_MODE, word.matches("|true|verify(?!none).*") ? VERIFY_FULL : "require");
        }
    }

    /** Under {@code require}, libpq verifies the server if there is a root certificate, but pgjdbc does not. */
    private void applyRootCertificate() {
        if ("require".equals(settings.get(SSL_MODE))) {
            uri.file(ROOT_CERT).filter(Files::isRegularFile).ifPresent(file -> {
                settings.put(ROOT_CERT, file.toString());
                settings.put(SSL_MODE, "verify-ca");
            });
        }
    }
}
