package io.locker.jdbc.portable;

import io.locker.internal.provider.Dependencies;
import io.locker.internal.sql.SqlFailure;
import io.locker.internal.tls.UnenforcedTls;
import io.locker.jdbc.choice.SqlTarget;
import io.locker.jdbc.choice.StoreKind;
import io.locker.jdbc.connection.BackgroundConnect;
import io.locker.jdbc.connection.ConnectionOpener;
import io.locker.jdbc.connection.ConnectionPool;
import io.locker.jdbc.connection.Connections;
import io.locker.jdbc.connection.LoginHints;
import io.locker.jdbc.connection.SqlErrors;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.versioned.StorePassword;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A {@code jdbc:} address, which opens connections through the driver that accepts its URL. */
final class JdbcAddress implements ConnectionOpener {
    private static final String USER = "locker.user";
    private static final String PREFIX = "locker.prefix";
    private static final String STORE = "locker.store";
    private static final String CONNECTIONS = "locker.connections";

    /** With these settings, H2's driver repeats a statement whose response was lost. */
    private static final Pattern RESENDS = Pattern.compile("(?i)^h2:.*;AUTO_(RECONNECT|SERVER)=(TRUE|1)");

    private static final Pattern SETTING = Pattern.compile("(?<=[?&;:])([\\w.]++)=([^?&;]*+)");

    /** The URLs with which SQL Server's driver, Db2's and a wrapped pgjdbc are known not to insist on TLS. */
    private static final Pattern UNENFORCED_TLS = Pattern.compile("(?i)sqlserver:.*;encrypt=(false|no|optional)\\b.*"
            + "|db2://(?!.*sslConnection=true).*"
            + "|[\\w:-]+:postgresql:(?!.*[?&]((?-i:sslmode)=(require|verify)|(?-i:ssl)(=true|=?&|=?$))).*");

    private final OpenRequest request;
    private final BackendUri uri;
    private final String vendor;
    private final String url;
    private final JdbcOptions options;
    private final boolean selectsPortable;
    private final Driver driver;
    private final Properties properties = new Properties();
    private final @Nullable StorePassword password;

    /** Validates an address, and finds its driver, which may create a missing database only if {@code mayCreate}. */
    JdbcAddress(OpenRequest request, boolean mayCreate) {
        this.request = request;
        uri = request.uri();
        uri.allowOnly(Set.of(USER, PREFIX, STORE, CONNECTIONS, SqlTarget.MAX_GRANT_PAUSE, StorePassword.PARAMETER));
        if (RESENDS.matcher(uri.rest()).find()) {
            throw new IllegalArgumentException("AUTO_RECONNECT and AUTO_SERVER let H2's driver repeat a write; remove"
                    + " them, and share the database through an H2 server. address=" + uri);
        }
        vendor = uri.rest().split(":", 2)[0].toLowerCase(Locale.ROOT);
        url = driverUrl("jdbc:" + uri.rest(), mayCreate);
        options = options(uri);
        selectsPortable = StoreKind.selectsPortable(STORE, uri.parameters().get(STORE));
        password = StorePassword.of(request).orElse(null);
        driver = findDriver();
        if (uri.parameters().containsKey(USER)) {
            properties.setProperty("user", uri.parameters().get(USER));
        }
        if (!mayCreate && Set.of("h2", "hsqldb").contains(vendor)) {
            setUnlessInUrl("ifexists", true);
        }
        limitSilence(request.requestTimeout().plusSeconds(1));
        if (UNENFORCED_TLS.matcher(uri.rest()).matches()) {
            Map<String, String> settings = new HashMap<>();
            SETTING.matcher(url).results().forEach(setting -> settings.put(setting.group(1), setting.group(2)));
            UnenforcedTls.check(uri, settings, "the driver's own switch for TLS");
        }
    }

    /** Db2 requires a semicolon after its last property, but the one before Locker's parameters is cut off. */
    private String driverUrl(String given, boolean mayCreate) {
        return switch (vendor) {
            case "db2" -> given.contains("=") && !given.endsWith(";") ? given + ";" : given;
            case "derby" -> mayCreate ? given : given.replaceAll("(?i);create=true", "");
            default -> given;
        };
    }

    private static JdbcOptions options(BackendUri uri) {
        JdbcOptions defaults = JdbcOptions.defaults();
        return defaults.withPrefix(uri.parameters().getOrDefault(PREFIX, defaults.prefix()))
                .withConnections(SqlTarget.parseConnections(uri, CONNECTIONS));
    }

    /** {@link DriverManager} offers only the drivers that Locker's own class loader can see. */
    private Driver findDriver() {
        return Stream.concat(
                        DriverManager.drivers(),
                        ServiceLoader.load(Driver.class).stream().map(ServiceLoader.Provider::get))
                .filter(this::accepts)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "No JDBC driver on the class path accepts this address; add the database's driver. address="
                                + uri
                                + Dependencies.ofJdbcUrl(url)
                                        .map(jars -> " dependency=" + jars)
                                        .orElse("")));
    }

    private boolean accepts(Driver candidate) {
        try {
            return candidate.acceptsURL(url);
        } catch (SQLException malformed) {
            return true; // The driver knows the URL, and explains its fault when it connects.
        }
    }

    /** JDBC has no timeout for one login, and H2 ignores the network timeout of a connection. */
    private void limitSilence(Duration limit) {
        long millis = Math.min(limit.toMillis(), Integer.MAX_VALUE);
        switch (vendor) {
            case "h2" -> setUnlessInUrl("NETWORK_TIMEOUT", millis);
            case "oracle" -> setUnlessInUrl("oracle.jdbc.ReadTimeout", millis);
            case "sqlserver", "db2" -> setUnlessInUrl("loginTimeout", Math.min(limit.toSeconds(), Short.MAX_VALUE));
            default -> {}
        }
    }

    private void setUnlessInUrl(String name, Object value) {
        if (!url.toLowerCase(Locale.ROOT).contains(name.toLowerCase(Locale.ROOT) + "=")) {
            properties.setProperty(name, value.toString());
        }
    }

    /** JDBC has no call for this, but the URL of an H2 or HSQLDB server names its protocol. */
    void examineEncryption(Checkup checkup) {
        if (url.matches("(?i)jdbc:(h2:(tcp|ssl)|hsqldb:(hsql|http)s?):.*")) {
            checkup.reportEncryption(url.matches("(?i)jdbc:\\w+:(ssl|hsqls|https):.*"));
        } else if (url.contains("//") || url.contains("@")) {
            checkup.notChecked(Check.CONNECTION, "The JDBC driver does not show whether the connection is encrypted.");
        }
    }

    JdbcOptions options() {
        return options;
    }

    boolean selectsPortable() {
        return selectsPortable;
    }

    /**
     * Returns the database for a native store, which connects on its callers' threads and shows the driver's errors.
     */
    SqlTarget nativeTarget() {
        if (url.matches("(?is).*[?&](schema|prefix|store)=.*")) {
            throw new IllegalArgumentException(
                    "The driver would ignore a parameter of Locker's; in a jdbc: address, write"
                            + " locker.prefix and locker.store, after the driver's parameters. address=" + uri);
        }
        ConnectionOpener opener = deadline -> {
            try {
                return BackgroundConnect.before(
                        deadline, () -> open(deadline), late -> Connections.closeQuietly(late.connection()));
            } catch (SQLException e) {
                throw new SqlErrors(uri.toString(), uri.rest()).redacted(e);
            }
        };
        return new SqlTarget(opener, options.prefix(), options.connections(), request);
    }

    /** Returns the threads and connections of a new client. No I/O. */
    SqlRequests newRequests() {
        return new SqlRequests(
                new ConnectionPool(this, PortableDialect.INSTANCE, options.connections()),
                new SqlErrors(uri.toString(), uri.rest()),
                options.connections(),
                request);
    }

    @Override
    public Opened open(long deadline) throws SQLException {
        Properties login = new Properties();
        login.putAll(properties);
        if (password != null) {
            login.setProperty("password", password.read());
        }
        Connection connection = null;
        try {
            connection = driver.connect(url, login);
            if (connection == null) {
                throw new SQLException("The driver does not accept the URL.", SqlFailure.UNUSABLE_STATE);
            }
            connection.setAutoCommit(true);
            return new Opened(connection, "");
        } catch (SQLException | RuntimeException e) {
            if (connection != null) {
                Connections.closeQuietly(connection);
            }
            throw e instanceof SQLException refusal
                    ? LoginHints.append(refusal, password == null ? "" : password.hint())
                    : new SQLException(e.toString(), SqlFailure.UNUSABLE_STATE);
        }
    }
}
