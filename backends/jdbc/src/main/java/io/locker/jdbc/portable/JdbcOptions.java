package io.locker.jdbc.portable;

import io.locker.api.BackendUnavailableException;
import io.locker.api.NotPermittedException;
import io.locker.internal.sql.SqlProduct;
import io.locker.jdbc.connection.BackgroundConnect;
import io.locker.jdbc.connection.ConnectionSource;
import io.locker.jdbc.connection.DataSourceStrategy;
import io.locker.jdbc.connection.SchemaRepair.Policy;
import io.locker.jdbc.connection.SqlErrors;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.spi.TimeSource;
import io.locker.start.Startup;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import javax.sql.DataSource;

/**
 * The options for opening a backend on a {@link DataSource} of any SQL database. Instances are immutable.
 *
 * <pre>{@code
 * StoreBackend backend = JdbcOptions.defaults().open(dataSource, Duration.ofSeconds(5));
 * Locker locker = Locker.using(backend, LockerOptions.defaults());
 * }</pre>
 *
 * <p>PostgreSQL and MySQL have faster backends of their own. This one works there too, but creates its table beside
 * theirs under the same prefix only if the prefix or the connection names another schema.
 *
 * <p>Locker returns each connection with the settings that it had before.
 *
 * <p>If the {@code DataSource} connects to an H2 server, set {@code NETWORK_TIMEOUT} in its URL. Otherwise a connection
 * that the network drops silently is never freed.
 *
 * <p>After Liquibase's {@code drop-first} or Flyway's {@code clean}, the next client installs the table again, and
 * tokens go on rising.
 *
 * <h2>Connection pools</h2>
 *
 * <p>These rules also apply to {@code PostgresOptions} and {@code MysqlOptions}.
 *
 * <p>With HikariCP, also behind a wrapper that implements {@code unwrap}, Locker opens its own connections outside the
 * pool. It uses the pool's driver, current credentials and {@code connectionInitSql}. If Locker cannot connect outside
 * the pool at its start, it reserves connections of the pool instead.
 *
 * <p>If the pool has too few free connections when Locker starts, Locker logs a warning, and reserves fewer than it
 * needs, because it never takes the pool's last free one. Heartbeats may then have to wait for a connection, and a
 * holder whose heartbeats are late can lose its locks.
 *
 * <p>While the pool is exhausted, Locker cannot replace a reserved connection that breaks.
 *
 * <p>The pool may use any autocommit mode and isolation level, but Locker refuses a connection with an open
 * transaction. Locker never joins your JTA transaction.
 */
public final class JdbcOptions {
    private static final JdbcOptions DEFAULTS = new JdbcOptions("locker", ConnectionSource.DEFAULT_CONNECTIONS);

    /** The time for a sample connection, one outside the pool, and reserved ones. */
    private static final int TIMEOUTS_TO_CONNECT = 3;

    private final String prefix;
    private final int connections;

    private JdbcOptions(String prefix, int connections) {
        this.prefix = prefix;
        this.connections = connections;
    }

    /**
     * Returns the defaults.
     *
     * @return options with the prefix {@code locker} and four connections
     */
    public static JdbcOptions defaults() {
        return DEFAULTS;
    }

    /**
     * Sets the prefix of the table's name, which ends with {@code _item}. Each prefix has a separate set of locks.
     *
     * @param prefix up to 50 lower-case letters, digits and underscores, optionally after a schema and a dot
     * @return a modified copy
     * @throws IllegalArgumentException if the prefix has another form
     */
    public JdbcOptions withPrefix(String prefix) {
        if (!Objects.requireNonNull(prefix, "prefix").matches("([A-Za-z]\\w{0,62}\\.)?[a-z][a-z0-9_]{0,49}")) {
            throw new IllegalArgumentException("A prefix must start with a letter, and have at most 50 lower-case"
                    + " letters, digits and underscores; a schema and a dot may precede it. prefix=" + prefix);
        }
        return new JdbcOptions(prefix, connections);
    }

    /**
     * Sets the maximum number of connections that Locker opens for requests. It does not affect reserved connections.
     *
     * @param connections the maximum number of connections, from 1 to 100
     * @return a modified copy
     * @throws IllegalArgumentException if the number is out of range
     */
    public JdbcOptions withConnections(int connections) {
        if (connections < 1 || connections > 100) {
            throw new IllegalArgumentException(
                    "The number of connections must be between 1 and 100. connections=" + connections);
        }
        return new JdbcOptions(prefix, connections);
    }

    /**
     * Returns the prefix of the table's name.
     *
     * @return the prefix
     */
    public String prefix() {
        return prefix;
    }

    /**
     * Returns the maximum number of Locker's own connections for requests.
     *
     * @return the number
     */
    public int connections() {
        return connections;
    }

    /**
     * Opens a backend, and creates its table if that is missing. With HikariCP, or a data source without a pool, it
     * opens connections of its own. From any other pool it reserves two connections until it is closed. It calls the
     * data source only on its own threads, so it never joins the caller's transaction.
     *
     * @param dataSource the source of connections; not closed with the backend
     * @param requestTimeout the timeout of each request
     * @return a backend, to be closed by the caller
     * @throws BackendUnavailableException if the database cannot be reached or used
     * @throws NotPermittedException if the user may not log in, or may not create or use the table
     */
    public StoreBackend open(DataSource dataSource, Duration requestTimeout) {
        OpenRequest request = new OpenRequest(
                BackendUri.parse("jdbc:DataSource:"),
                Objects.requireNonNull(requestTimeout, "requestTimeout"),
                TimeSource.system());
        Objects.requireNonNull(dataSource, "dataSource");
        return Startup.open(requestTimeout, () -> openStore(dataSource, request).openBackend(Policy.INSTALL, request));
    }

    SqlStore openStore(DataSource dataSource, OpenRequest request) {
        Duration timeout = request.requestTimeout();
        DataSourceStrategy strategy = new DataSourceStrategy(dataSource, PortableDialect.INSTANCE, timeout);
        SqlErrors errors = SqlErrors.OF_DATA_SOURCE;
        try {
            ConnectionSource source = BackgroundConnect.before(
                    System.nanoTime() + TIMEOUTS_TO_CONNECT * timeout.toNanos(),
                    () -> strategy.choose(connections, false),
                    ConnectionSource::close);
            return SqlStore.open(
                    new SqlRequests(source, errors, connections, request), prefix, true, Policy.INSTALL, request);
        } catch (SQLException e) {
            throw errors.notConnected(e);
        }
    }

    /**
     * Returns the SQL that creates the table, for an administrator to run. No I/O.
     *
     * @param database {@code h2}, {@code hsqldb}, {@code derby}, {@code sqlserver}, {@code oracle}, {@code db2},
     *     {@code firebird}, {@code postgresql}, {@code mysql} or {@code sqlite}; or {@code other} for the types of the
     *     SQL standard
     * @return one statement, with a semicolon and a line break. If the table exists, it does nothing, or fails on
     *     Derby, Oracle, Db2, Firebird and {@code other}
     * @throws IllegalArgumentException if the database is none of these
     */
    public String script(String database) {
        Objects.requireNonNull(database, "database");
        for (SqlProduct product : SqlProduct.values()) {
            if (product.id().equals(database)) {
                return ItemTable.repeatableDefinition(product, prefix) + ";\n";
            }
        }
        throw new IllegalArgumentException("Locker has no script for this database. database=" + database + " known="
                + Arrays.stream(SqlProduct.values()).map(SqlProduct::id).toList());
    }
}
