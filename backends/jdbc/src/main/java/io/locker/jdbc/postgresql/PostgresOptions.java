package io.locker.jdbc.postgresql;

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
 * The options for opening a PostgreSQL backend on the application's {@link DataSource}. Immutable; each setter returns
 * a modified copy.
 *
 * <pre>{@code
 * StoreBackend backend = PostgresOptions.defaults().open(dataSource, Duration.ofSeconds(5));
 * Locker locker = Locker.using(backend, LockerOptions.defaults());
 * }</pre>
 *
 * @param schema the schema of the tables, an SQL name of letters, digits and underscores; by default {@code locker}
 * @param lookAgain the maximum interval at which a waiter polls; null for half a second if wake-ups are delivered, and
 *     100 ms otherwise
 * @param listening whether to keep one connection for {@code LISTEN}, which wakes waiters at once
 * @param maxGrantPause the longest pause of grants after a failover; null for no limit
 */
public record PostgresOptions(
        String schema,
        @Nullable Duration lookAgain,
        boolean listening,
        @Nullable Duration maxGrantPause) {
    private static final PostgresOptions DEFAULTS = new PostgresOptions("locker", null, true);

    /**
     * Validates the components.
     *
     * @param schema the schema of the tables
     * @param lookAgain the maximum polling interval, or null for the default
     * @param listening whether to keep a connection for {@code LISTEN}
     * @param maxGrantPause the longest pause of grants, or null
     * @throws IllegalArgumentException if the schema is not a plain SQL name, or the interval is less than a
     *     millisecond
     */
    public PostgresOptions {
        FailoverPause.checkLimit(maxGrantPause);
        if (!schema.matches("[A-Za-z_][A-Za-z0-9_]{0,62}")) {
            throw new IllegalArgumentException(
                    "A schema name must have 1 to 63 letters, digits and underscores, and must not start with a digit."
                            + " schema=" + schema);
        }
        if (lookAgain != null && lookAgain.toMillis() < 1) {
            throw new IllegalArgumentException(
                    "The polling interval must be at least one millisecond. lookAgain=" + lookAgain);
        }
    }

    /**
     * Creates options that do not limit the pause of grants.
     *
     * @param schema the schema of the tables
     * @param lookAgain the maximum polling interval, or null for the default
     * @param listening whether to keep a connection for {@code LISTEN}
     */
    public PostgresOptions(String schema, @Nullable Duration lookAgain, boolean listening) {
        this(schema, lookAgain, listening, null);
    }

    /**
     * Returns the defaults.
     *
     * @return options with the schema {@code locker} and listening enabled
     */
    public static PostgresOptions defaults() {
        return DEFAULTS;
    }

    /**
     * Sets the schema of the tables.
     *
     * @param schema an SQL name
     * @return a modified copy
     */
    public PostgresOptions withSchema(String schema) {
        return new PostgresOptions(schema, lookAgain, listening, maxGrantPause);
    }

    /**
     * Sets the maximum interval at which a waiter polls.
     *
     * @param lookAgain the polling interval; at least one millisecond
     * @return a modified copy
     */
    public PostgresOptions withLookAgain(Duration lookAgain) {
        return new PostgresOptions(schema, lookAgain, listening, maxGrantPause);
    }

    /**
     * Sets whether to keep one connection for {@code LISTEN}. Without it, waiters poll.
     *
     * @param listening true to listen
     * @return a modified copy
     */
    public PostgresOptions withListening(boolean listening) {
        return new PostgresOptions(schema, lookAgain, listening, maxGrantPause);
    }

    /**
     * Limits the pause of grants that follows a failover which may have lost commits.
     *
     * @param maxGrantPause the longest pause that this client observes; zero for none
     * @return a modified copy
     */
    public PostgresOptions withMaxGrantPause(Duration maxGrantPause) {
        return new PostgresOptions(
                schema, lookAgain, listening, Objects.requireNonNull(maxGrantPause, "maxGrantPause"));
    }

    /**
     * Opens a backend that does not compete with the application for connections. With HikariCP, or a data source
     * without a pool, it opens connections of its own: up to four for requests, one for heartbeats and one to listen.
     * From any other pool it reserves three connections until it is closed, or two if it does not listen.
     * {@link io.locker.jdbc.portable.JdbcOptions} has further rules for pools.
     *
     * @param dataSource a source of pgjdbc connections, or of wrappers of them; not closed with the backend
     * @param requestTimeout the timeout of each request
     * @return a backend, to be closed by the caller
     * @throws BackendUnavailableException if the database cannot be reached or used
     * @throws NotPermittedException if the user may not create or use the tables
     */
    public StoreBackend open(DataSource dataSource, Duration requestTimeout) {
        return open(dataSource, requestTimeout, ConnectionSource.DEFAULT_CONNECTIONS);
    }

    /**
     * Opens a backend as {@link #open(DataSource, Duration)} does, with another limit on its own connections.
     *
     * @param dataSource the source of connections or of connection settings; not closed with the backend
     * @param requestTimeout the timeout of each request
     * @param connections the maximum number of Locker's own connections for requests; does not affect reserved
     *     connections
     * @return a backend, to be closed by the caller
     * @throws IllegalArgumentException if {@code connections} is not positive
     * @throws BackendUnavailableException if the database cannot be reached or used
     * @throws NotPermittedException if the user may not create or use the tables
     */
    public StoreBackend open(DataSource dataSource, Duration requestTimeout, int connections) {
        if (connections < 1) {
            throw new IllegalArgumentException(
                    "The number of connections must be positive. connections=" + connections);
        }
        return Startup.open(requestTimeout, () -> openOnce(dataSource, requestTimeout, connections));
    }

    private StoreBackend openOnce(DataSource dataSource, Duration requestTimeout, int connections) {
        String shown = "a DataSource";
        try {
            ConnectionSource source = new DataSourceStrategy(dataSource, new PostgresDialect(), requestTimeout)
                    .choose(connections, listening);
            return PostgresBackend.open(source, this, shown, requestTimeout);
        } catch (SQLException e) {
            throw new PostgresErrors(shown).notConnected(e);
        }
    }

    /**
     * Returns the SQL that creates whatever the schema lacks. Running it again changes nothing. No I/O.
     *
     * @return one statement, for {@code psql}, Flyway, Liquibase or Spring's {@code schema.sql}
     */
    public String script() {
        return PostgresInstallation.script(schema);
    }
}
