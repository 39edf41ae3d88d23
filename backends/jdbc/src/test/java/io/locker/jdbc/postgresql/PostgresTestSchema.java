package io.locker.jdbc.postgresql;

import io.locker.LockerOptions;
import io.locker.api.LockName;
import io.locker.jdbc.connection.ConnectionPool;
import io.locker.jdbc.connection.SchemaRepair.Policy;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.Capabilities;
import io.locker.spi.Capability;
import io.locker.spi.StoreBackend;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.postgresql.Driver;

/** One test's own schema in a database, with its address and direct access to its tables. */
final class PostgresTestSchema implements AutoCloseable {
    /** Options with timeouts that are too long to expire by accident. */
    static final LockerOptions PATIENT =
            LockerOptions.defaults().withLease(Duration.ofMinutes(5)).withRequestTimeout(Await.SOON);

    private static final AtomicInteger NUMBERS = new AtomicInteger();

    private static final Queue<PostgresTestSchema> USED = new ConcurrentLinkedQueue<>();

    private final String server;
    private final String schema;
    private final boolean usedAgain;

    private PostgresTestSchema(String server) {
        this(server, false);
    }

    private PostgresTestSchema(String server, boolean usedAgain) {
        this.server = server;
        this.usedAgain = usedAgain;
        schema = "locker_test_" + ProcessHandle.current().pid() + "_" + NUMBERS.incrementAndGet();
    }

    /** Returns a new schema on the server that all tests share. */
    static PostgresTestSchema shared() {
        return new PostgresTestSchema(
                TestServers.shared(PostgresLaunchConfig.PLAIN).url());
    }

    /** Returns a new schema on a server. */
    static PostgresTestSchema on(TestServer server) {
        return new PostgresTestSchema(server.url());
    }

    /** Returns an empty schema that other tests may have used, for tests that do not alter the tables. */
    static PostgresTestSchema usedAgainOn(TestServer server) {
        PostgresTestSchema used = USED.poll();
        while (used != null && !used.server.equals(server.url())) {
            used = USED.poll();
        }
        return used == null ? new PostgresTestSchema(server.url(), true) : used;
    }

    /** Returns a new schema at an address without parameters. */
    static PostgresTestSchema at(String url) {
        return new PostgresTestSchema(url);
    }

    String schema() {
        return schema;
    }

    /** Returns the schema's address, with additional parameters. */
    String address(String... parameters) {
        return server + "?schema=" + schema + (parameters.length == 0 ? "" : "&" + String.join("&", parameters));
    }

    /** Returns the address of the same schema through another server. */
    String addressThrough(TestServer other, String... parameters) {
        return other.url() + address(parameters).substring(server.length());
    }

    StoreBackend open() {
        return open(address(), PATIENT.requestTimeout());
    }

    static ConnectionPool pool(PostgresAddress address) {
        return new ConnectionPool(
                new PostgresConnector(address, new Driver()), new PostgresDialect(), address.connections());
    }

    /** Opens a backend that waits for the given period before it reinstalls missing tables. */
    StoreBackend openWithQuietPeriod(Duration quietPeriod) {
        PostgresAddress address = PostgresAddress.of(BackendUri.parse(address()), null);
        return PostgresBackend.open(
                pool(address), address.options(), "test", PATIENT.requestTimeout(), new Policy(true, quietPeriod));
    }

    static StoreBackend open(String address, Duration requestTimeout) {
        OpenRequest request = new OpenRequest(BackendUri.parse(address), requestTimeout, TimeSource.system());
        return (StoreBackend) new PostgresBackendProvider().open(request);
    }

    /** Opens a direct connection that bypasses Locker. */
    Connection connect() throws SQLException {
        return connect(server);
    }

    static Connection connect(String url) throws SQLException {
        String afterScheme = url.substring("postgresql://".length());
        int at = afterScheme.indexOf('@');
        Properties properties = new Properties();
        properties.setProperty("user", at < 0 ? "postgres" : afterScheme.substring(0, at));
        Connection connection = new Driver().connect("jdbc:postgresql://" + afterScheme.substring(at + 1), properties);
        if (connection == null) {
            throw new IllegalArgumentException("The driver does not know the URL. url=" + url);
        }
        return connection;
    }

    /** Runs SQL, in which {@code SCHEMA} stands for the schema. */
    void run(String... sql) {
        try (Connection connection = connect();
                Statement statement = connection.createStatement()) {
            for (String one : sql) {
                statement.execute(one.replace("SCHEMA", schema));
            }
        } catch (SQLException e) {
            throw new IllegalStateException("The statement failed. sql=" + List.of(sql), e);
        }
    }

    /** The first column of all rows, as text; {@code SCHEMA} stands for the schema. */
    List<String> queryColumn(String sql) {
        try (Connection connection = connect();
                Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(sql.replace("SCHEMA", schema))) {
            List<String> rows = new ArrayList<>();
            while (result.next()) {
                rows.add(result.getString(1));
            }
            return rows;
        } catch (SQLException e) {
            throw new IllegalStateException("The query failed. sql=" + sql, e);
        }
    }

    /** Starts recording the value of {@code synchronous_commit} with which each change of a document is committed. */
    void noteCommits() {
        run(
                "create table SCHEMA.commits (place serial, what text)",
                "create function SCHEMA.note_commit() returns trigger language plpgsql as $$ begin insert into"
                        + " SCHEMA.commits (what) values (tg_op || ' ' || current_setting('synchronous_commit'));"
                        + " return null; end $$",
                "create constraint trigger note_commit after insert or update or delete on SCHEMA.locker_lock"
                        + " initially deferred for each row execute function SCHEMA.note_commit()");
    }

    List<String> notedCommits() {
        return queryColumn("select what from SCHEMA.commits order by place");
    }

    /** Returns the rows of all tables, except the permanent ones. */
    List<String> rows() {
        if (queryColumn("select to_regclass('SCHEMA.locker_lock')::text").contains(null)) {
            return List.of();
        }
        return queryColumn("select 'lock ' || name from SCHEMA.locker_lock union all"
                + " select 'inbox ' || name || ' ' || request from SCHEMA.locker_inbox where name <> '' union all"
                + " select 'session ' || id || ' ' || holder from SCHEMA.locker_session");
    }

    /** Removes the schema with all that is in it; one that is used again is only emptied. */
    @Override
    public void close() {
        if (usedAgain
                && !queryColumn("select to_regclass('SCHEMA.locker_lock')::text")
                        .contains(null)) {
            run("truncate SCHEMA.locker_lock, SCHEMA.locker_inbox, SCHEMA.locker_session");
            USED.add(this);
            return;
        }
        run("set client_min_messages = warning; drop schema if exists SCHEMA cascade");
    }

    /** A transaction that holds a lock's advisory lock, so that requests for that lock wait. */
    static final class BlockingTransaction implements AutoCloseable {
        private final PostgresTestSchema testSchema;
        private final Connection connection;

        BlockingTransaction(PostgresTestSchema testSchema, LockName name) throws SQLException {
            this.testSchema = testSchema;
            connection = testSchema.connect();
            connection.setAutoCommit(false);
            try (PreparedStatement statement =
                    connection.prepareStatement("select pg_advisory_xact_lock(hashtextextended('locker:' || ?, 0))")) {
                statement.setString(1, name.value());
                statement.execute();
            }
        }

        /** Runs work while such a transaction is open. */
        static void during(PostgresTestSchema testSchema, LockName name, Runnable work) throws SQLException {
            try (BlockingTransaction turn = new BlockingTransaction(testSchema, name)) {
                work.run();
                turn.connection.rollback();
            }
        }

        void awaitRequest() {
            onRequest("pid");
        }

        /** Waits for a blocked request, and applies a server function to it, such as {@code pg_cancel_backend(pid)}. */
        void onRequest(String call) {
            Await.until(
                    "a request waits",
                    () -> !testSchema
                            .queryColumn("select " + call + " from pg_stat_activity where wait_event = 'advisory'"
                                    + " and query like '%" + testSchema.schema() + "%'")
                            .isEmpty());
        }

        /** Ends the transaction, which unblocks the requests. */
        @Override
        public void close() throws SQLException {
            connection.close();
        }
    }

    /** Requires that a client is woken. One whose probe comes back late on a busy machine decides to poll. */
    static void requirePush(Capabilities capabilities) {
        if (!capabilities.has(Capability.PUSH)) {
            throw new Await.OutOfTime("The client did not hear its own notification in time.", null);
        }
    }
}
