package io.locker.jdbc.mysql;

import io.locker.api.BackendUnavailableException;
import io.locker.api.NotPermittedException;
import io.locker.jdbc.connection.ConnectionSource;
import io.locker.jdbc.connection.DataSourceStrategy;
import io.locker.jdbc.failover.FailoverPause;
import io.locker.spi.StoreBackend;
import io.locker.start.Startup;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * The options for opening a MySQL or MariaDB backend on the application's {@link DataSource}. Instances are immutable.
 *
 * <pre>{@code
 * StoreBackend backend = MysqlOptions.defaults().open(dataSource, Duration.ofSeconds(5));
 * Locker locker = Locker.using(backend, LockerOptions.defaults());
 * }</pre>
 *
 * <p>Locker never commits or rolls back the application's transaction, and returns each connection with the settings
 * that it had before. It reconnects by itself, and does not need the driver to do so.
 *
 * <p>With the driver's setting {@code autoReconnect}, a call can outlast Locker's request timeout.
 *
 * <p>With {@code transactionReplay=true}, each request takes a second round trip. Do not use it behind a proxy that
 * assigns its own connection ids, because the driver could then apply one of Locker's writes twice.
 *
 * <p>If the data source has Druid's SQL firewall, the client cannot create the procedures, so let an administrator
 * install them.
 *
 * <p>After Liquibase's {@code drop-first} or Flyway's {@code clean}, the next client installs the tables again, and
 * tokens go on rising.
 *
 * <p>If you connect through a proxy that assigns its own connection ids, limit the connections of Locker's user in the
 * proxy. Behind such a proxy, the client cannot see that a timed-out request still hangs at the server. While commits
 * hang, as when no semi-synchronous replica answers, the client therefore opens ever more connections.
 *
 * @param prefix the prefix of table and procedure names; each prefix has a separate set of locks
 * @param lookAgain how often a waiter reads its lock, in case a wake-up was lost
 * @param connections the maximum number of Locker's own connections for requests
 * @param maxGrantPause the longest pause of grants after a failover; null for no limit
 */
public record MysqlOptions(
        String prefix,
        Duration lookAgain,
        int connections,
        @Nullable Duration maxGrantPause) {
    private static final MysqlOptions DEFAULTS =
            new MysqlOptions("locker", Duration.ofMillis(500), ConnectionSource.DEFAULT_CONNECTIONS);

    /**
     * Validates the components.
     *
     * @param prefix the prefix of table and procedure names
     * @param lookAgain the polling interval
     * @param connections the maximum number of connections for requests
     * @param maxGrantPause the longest pause of grants, or null
     * @throws IllegalArgumentException if a component is out of range
     */
    public MysqlOptions {
        FailoverPause.checkLimit(maxGrantPause);
        // Table names are case-sensitive on some systems, and procedure names never are.
        if (!prefix.matches("[a-z][a-z0-9_]{0,49}")) {
            throw new IllegalArgumentException("A prefix must start with a letter, and have at most 50 lower-case"
                    + " letters, digits and underscores. prefix=" + prefix);
        }
        if (lookAgain.compareTo(Duration.ofMillis(1)) < 0 || lookAgain.compareTo(Duration.ofHours(3)) > 0) {
            throw new IllegalArgumentException(
                    "The polling interval must be between 1 ms and 3 hours. lookAgain=" + lookAgain);
        }
        if (connections < 1 || connections > 100) {
            throw new IllegalArgumentException(
                    "The number of connections must be between 1 and 100. connections=" + connections);
        }
    }

    /**
     * Creates options that do not limit the pause of grants.
     *
     * @param prefix the prefix of table and procedure names
     * @param lookAgain the polling interval
     * @param connections the maximum number of connections for requests
     */
    public MysqlOptions(String prefix, Duration lookAgain, int connections) {
        this(prefix, lookAgain, connections, null);
    }

    /**
     * Returns the defaults.
     *
     * @return options with the prefix {@code locker}, a polling interval of half a second, and four connections
     */
    public static MysqlOptions defaults() {
        return DEFAULTS;
    }

    /**
     * Sets the prefix of tables and procedures.
     *
     * @param prefix lower-case letters, digits and underscores
     * @return a modified copy
     */
    public MysqlOptions withPrefix(String prefix) {
        return new MysqlOptions(prefix, lookAgain, connections, maxGrantPause);
    }

    /**
     * Sets the interval at which a waiter polls its lock if no wake-up arrives.
     *
     * @param lookAgain the polling interval; at least one millisecond
     * @return a modified copy
     */
    public MysqlOptions withLookAgain(Duration lookAgain) {
        return new MysqlOptions(prefix, lookAgain, connections, maxGrantPause);
    }

    /**
     * Sets the maximum number of connections that Locker opens for requests. It does not affect reserved connections.
     *
     * @param connections the maximum number of connections, from 1 to 100
     * @return a modified copy
     */
    public MysqlOptions withConnections(int connections) {
        return new MysqlOptions(prefix, lookAgain, connections, maxGrantPause);
    }

    /**
     * Limits the pause of grants that follows a failover which may have lost commits.
     *
     * @param maxGrantPause the longest pause that this client observes; zero for none
     * @return a modified copy
     */
    public MysqlOptions withMaxGrantPause(Duration maxGrantPause) {
        return new MysqlOptions(prefix, lookAgain, connections, Objects.requireNonNull(maxGrantPause, "maxGrantPause"));
    }

    /**
     * Opens a backend in the data source's current database. With HikariCP, or a data source without a pool, it opens
     * connections of its own. From any other pool it reserves two connections until it is closed.
     * {@link io.locker.jdbc.portable.JdbcOptions} has further rules for pools.
     *
     * @param dataSource a source of MariaDB Connector/J or MySQL Connector/J connections; not closed with the backend
     * @param requestTimeout the timeout of each request
     * @return a backend, to be closed by the caller
     * @throws BackendUnavailableException if the database cannot be reached or used
     * @throws NotPermittedException if the user may not create or use the tables
     */
    public StoreBackend open(DataSource dataSource, Duration requestTimeout) {
        return Startup.open(requestTimeout, () -> openOnce(dataSource, requestTimeout));
    }

    private StoreBackend openOnce(DataSource dataSource, Duration requestTimeout) {
        String shown = "a DataSource";
        try {
            ConnectionSource source =
                    new DataSourceStrategy(dataSource, new MysqlDialect(), requestTimeout).choose(connections, false);
            return MysqlBackend.open(source, this, shown, requestTimeout);
        } catch (SQLException e) {
            throw new MysqlErrors(shown).notConnected(e);
        }
    }

    /**
     * Returns the SQL that creates the tables and procedures that the current database lacks. Running it again changes
     * nothing. No I/O.
     *
     * @return a script for the programs {@code mysql} and {@code mariadb}, for Flyway, and for Liquibase's
     *     {@code include}
     */
    public String script() {
        return MysqlScripts.withDelimiter(prefix);
    }

    /**
     * Returns the statements of {@link #script} in the form that Spring needs, which knows no {@code delimiter}.
     *
     * @return a script for {@code schema.sql}, with Spring's default separator and comment prefix
     */
    public String springScript() {
        return MysqlScripts.forSpring(prefix);
    }
}
