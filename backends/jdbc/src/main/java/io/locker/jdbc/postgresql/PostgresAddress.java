package io.locker.jdbc.postgresql;

import io.locker.internal.credentials.Authority;
import io.locker.internal.credentials.PasswordSource;
import io.locker.internal.text.BooleanText;
import io.locker.jdbc.choice.SqlTarget;
import io.locker.jdbc.choice.StoreKind;
import io.locker.jdbc.failover.FailoverPause;
import io.locker.spi.BackendUri;
import io.locker.spi.HostPort;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGProperty;

/**
 * A parsed {@code postgresql:} address.
 *
 * @param urls the JDBC URLs, one for each host; without user, password and parameters
 * @param settings the driver's other settings
 * @param options Locker's own parameters
 * @param connections the maximum number of connections for requests other than heartbeats
 * @param shown the address in a form that is safe to print
 * @param password the source of a password that replaces the one in the settings; null for none
 */
record PostgresAddress(
        List<String> urls,
        Map<String, String> settings,
        PostgresOptions options,
        int connections,
        String shown,
        @Nullable PasswordSource password) {
    /** The driver's name for a server that accepts writes. */
    static final String PRIMARY = "primary";

    private static final int DEFAULT_PORT = 5432;
    static final String SCHEMA = "schema";
    private static final String LOOK_AGAIN = "lookAgain";
    private static final String LISTEN = "listen";
    private static final String CONNECTIONS = "connections";
    private static final Set<String> OURS = Set.of(
            SCHEMA,
            LOOK_AGAIN,
            LISTEN,
            CONNECTIONS,
            FailoverPause.PARAMETER,
            StoreKind.PARAMETER,
            PasswordSource.PARAMETER,
            "host",
            "port",
            "dbname");

    private static final String HOST = "([A-Za-z0-9._-]+|\\[[0-9A-Fa-f:.]+])(:[0-9]{1,5})?";

    /** The driver's settings unless the address overrides them. */
    private static final Map<String, String> DEFAULTS = Map.of(
            PGProperty.APPLICATION_NAME.getName(), "locker",
            PGProperty.TCP_KEEP_ALIVE.getName(), "true");

    /** With several servers, only the primary is acceptable, and it may have changed very recently. */
    private static final Map<String, String> DEFAULTS_OF_SEVERAL =
            Map.of(PGProperty.TARGET_SERVER_TYPE.getName(), PRIMARY, PGProperty.HOST_RECHECK_SECONDS.getName(), "0");

    PostgresAddress {
        urls = List.copyOf(urls);
        settings = Map.copyOf(settings);
    }

    /** Reads an address whose password comes from the given source, unless that is null. No error shows it. */
    static PostgresAddress of(BackendUri uri, @Nullable PasswordSource password) {
        if (!uri.rest().startsWith("//")) {
            throw new IllegalArgumentException(
                    "A PostgreSQL address must have the form postgresql://host/database. address=" + uri);
        }
        Authority authority = Authority.of(uri, "postgresql://host/database");
        Map<String, String> settings = new LinkedHashMap<>();
        authority.credentials().ifPresent(credentials -> {
            settings.put(PGProperty.USER.getName(), credentials.user());
            if (credentials.password() != null) {
                settings.put(PGProperty.PASSWORD.getName(), credentials.password());
            }
        });
        settings.putAll(DriverSettings.of(uri, OURS));
        List<String> servers = servers(uri.parameters().getOrDefault("host", authority.rawHosts()), uri);
        DEFAULTS.forEach(settings::putIfAbsent);
        if (servers.size() > 1) {
            // The driver sees one host at a time, so it would accept the first standby.
            settings.remove(PGProperty.TARGET_SERVER_TYPE.getName(), "preferPrimary");
            DEFAULTS_OF_SEVERAL.forEach(settings::putIfAbsent);
        }
        String path = "/"
                + URLEncoder.encode(
                        uri.parameters().getOrDefault("dbname", authority.pathName()), StandardCharsets.UTF_8);
        return new PostgresAddress(
                servers.stream()
                        .map(server -> "jdbc:postgresql://" + server + path)
                        .toList(),
                settings,
                options(uri),
                SqlTarget.parseConnections(uri, CONNECTIONS),
                uri.toString(),
                password);
    }

    private static List<String> servers(String hosts, BackendUri uri) {
        if (hosts.isEmpty() && uri.parameters().containsKey(PGProperty.SERVICE.getName())) {
            // Locks on localhost would not exclude processes on other machines.
            throw new IllegalArgumentException(
                    "Locker does not read pg_service.conf; name the service's host in the address. address=" + uri);
        }
        String port = uri.parameters().get("port");
        List<String> servers = Stream.of((hosts.isEmpty() ? "localhost" : hosts).split(",", -1))
                .map(host -> port == null ? host : host.replaceFirst(":[0-9]+$", "") + ":" + port)
                .toList();
        for (String host : servers) {
            if (!host.matches(HOST) || HostPort.parse(host, DEFAULT_PORT).isEmpty()) {
                throw new IllegalArgumentException(
                        "The servers must be a comma-separated list of host or host:port; only the user, password and"
                                + " database may contain percent escapes. address=" + uri);
            }
        }
        return servers;
    }

    private static PostgresOptions options(BackendUri uri) {
        Map<String, String> parameters = uri.parameters();
        PostgresOptions options = PostgresOptions.defaults();
        String schema = parameters.get(SCHEMA);
        if (schema != null) {
            options = options.withSchema(schema);
        }
        options = uri.duration(LOOK_AGAIN, TimeUnit.MILLISECONDS, Duration.ofMillis(1), Duration.ofHours(3))
                .map(options::withLookAgain)
                .orElse(options);
        options = FailoverPause.limitOf(uri, FailoverPause.PARAMETER)
                .map(options::withMaxGrantPause)
                .orElse(options);
        String listen = parameters.getOrDefault(LISTEN, "true");
        return options.withListening(BooleanText.parse(listen)
                .orElseThrow(() -> new IllegalArgumentException(
                        "The parameter 'listen' must be true or false. listen=" + listen)));
    }

    /** Returns the host of each URL. */
    List<HostPort> hosts() {
        return urls.stream()
                .map(url -> HostPort.parse(url.split("/", -1)[2], DEFAULT_PORT).orElseThrow())
                .toList();
    }

    /** Returns the driver's {@code sslmode}, in lower case. */
    String sslMode() {
        return settings.getOrDefault(PGProperty.SSL_MODE.getName(), "prefer").toLowerCase(Locale.ROOT);
    }

    PostgresAddress withSslMode(String mode) {
        Map<String, String> changed = new LinkedHashMap<>(settings);
        changed.put(PGProperty.SSL_MODE.getName(), mode);
        return new PostgresAddress(urls, changed, options, connections, shown, password);
    }

    String urlOf(HostPort host) {
        return urls.get(hosts().indexOf(host));
    }

    /** Returns the driver's settings, with the connect timeout for one host. */
    Properties properties(Duration connectTimeout) {
        Properties properties = new Properties();
        properties.putAll(settings);
        if (password != null) {
            PGProperty.PASSWORD.set(properties, password.read());
        }
        // The driver limits each step of connecting in whole seconds, and the total by loginTimeout.
        long seconds = Math.max(1, connectTimeout.plusMillis(999).toSeconds());
        properties.merge(
                PGProperty.LOGIN_TIMEOUT.getName(),
                Float.toString(connectTimeout.toMillis() / 1000f),
                PostgresAddress::shorterTimeout);
        properties.putIfAbsent(PGProperty.CONNECT_TIMEOUT.getName(), Long.toString(seconds));
        properties.merge(PGProperty.SOCKET_TIMEOUT.getName(), Long.toString(seconds), PostgresAddress::shorterTimeout);
        return properties;
    }

    /** An address may shorten a login, but must not let it outlast its request. Zero means no limit. */
    private static Object shorterTimeout(Object given, Object ours) {
        double seconds = given.toString().matches("[0-9]+(\\.[0-9]+)?") ? Double.parseDouble(given.toString()) : 0;
        return seconds > 0 && seconds < Double.parseDouble(ours.toString()) ? given : ours;
    }

    /** Omits the driver's settings, which may contain secrets. */
    @Override
    public String toString() {
        return shown;
    }
}
