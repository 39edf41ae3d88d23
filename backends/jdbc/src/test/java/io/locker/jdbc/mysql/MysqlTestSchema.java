package io.locker.jdbc.mysql;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.jdbc.connection.ConnectionPool;
import io.locker.jdbc.connection.SchemaRepair.Policy;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import io.locker.testkit.StoreSubject;
import io.locker.testkit.contract.LockSubject;
import io.locker.testkit.contract.StoreLockSubject;
import io.locker.testsupport.server.TestServer;
import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/** A database for one test. An installation is costly, so a closed one is emptied and used again. */
final class MysqlTestSchema implements StoreSubject {
    /** Options with timeouts that are too long to expire by accident. */
    static final LockerOptions PATIENT =
            LockerOptions.defaults().withLease(Duration.ofMinutes(5)).withRequestTimeout(Await.SOON);

    private static final AtomicInteger NUMBERS = new AtomicInteger();
    private static final Map<TestServer, Queue<String>> FREE = new ConcurrentHashMap<>();

    private final TestServer server;
    private final String database;

    private MysqlTestSchema(TestServer server, String database) {
        this.server = server;
        this.database = database;
    }

    /** Returns a database without locks, which may have Locker's tables. */
    static MysqlTestSchema on(TestServer server) {
        String used = free(server).poll();
        return used == null ? empty(server) : new MysqlTestSchema(server, used);
    }

    static MysqlTestSchema empty(TestServer server) {
        String database = "locker_test_" + ProcessHandle.current().pid() + "_" + NUMBERS.incrementAndGet();
        withoutDatabase(server).run("create database " + database);
        return new MysqlTestSchema(server, database);
    }

    /** Returns an instance whose connections have no current database. */
    static MysqlTestSchema withoutDatabase(TestServer server) {
        return new MysqlTestSchema(server, "");
    }

    private static Queue<String> free(TestServer server) {
        return FREE.computeIfAbsent(server, first -> new ConcurrentLinkedQueue<>());
    }

    /** Returns the database of the same name on another server. */
    MysqlTestSchema copyOn(TestServer other) {
        return new MysqlTestSchema(other, database);
    }

    String database() {
        return database;
    }

    String address() {
        return server.url().substring(0, server.url().lastIndexOf('/') + 1) + database;
    }

    String address(String credentials) {
        return address().replaceFirst("//.*@", "//" + credentials + "@");
    }

    /** Returns the URL for the driver {@code mariadb} or {@code mysql}. */
    String jdbcUrl(String driver) {
        URI uri = URI.create(server.url());
        return "jdbc:" + driver + "://" + uri.getHost() + ":" + uri.getPort() + "/" + database + "?user="
                + uri.getUserInfo().replaceFirst(":", "&password=");
    }

    @Override
    public StoreBackend open() {
        return open(address(), PATIENT.requestTimeout());
    }

    /** Opens a backend that waits for the given period before it reinstalls missing tables. */
    StoreBackend openWithQuietPeriod(Duration quietPeriod) {
        MysqlAddress address = new MysqlAddress(BackendUri.parse(address()), null);
        return MysqlBackend.open(
                new ConnectionPool(new MysqlConnector(address), new MysqlDialect(), 4),
                address.options(),
                "test",
                PATIENT.requestTimeout(),
                new Policy(true, quietPeriod));
    }

    static StoreBackend open(String address, Duration timeout) {
        return (StoreBackend) new MysqlBackendProvider()
                .open(new OpenRequest(BackendUri.parse(address), timeout, TimeSource.system()));
    }

    /** Takes and releases a lock with a new client, and returns the token. */
    static long takeOnce(String address) {
        try (Locker locker = Locker.open(address, PATIENT)) {
            return takeOnce(locker, "once");
        }
    }

    static long takeOnce(Locker locker, String name) {
        try (var hold = locker.lock(name).tryAcquire().orElseThrow()) {
            return hold.token().value();
        }
    }

    Connection connect() throws SQLException {
        return DriverManager.getConnection(jdbcUrl("mariadb"));
    }

    /** Runs statements, and returns the last column of their rows. */
    List<String> run(String... statements) {
        List<String> rows = new ArrayList<>();
        try (Connection connection = connect();
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                ResultSet result = statement.execute(sql) ? statement.getResultSet() : null;
                while (result != null && result.next()) {
                    rows.add(result.getString(result.getMetaData().getColumnCount()));
                }
            }
        } catch (SQLException e) {
            throw new IllegalStateException("A statement failed. sql=" + List.of(statements), e);
        }
        return rows;
    }

    /** Installs the script with another period for which a table counts as new. */
    void installScript(Duration newFor) {
        String script = MysqlOptions.defaults().script();
        assertThat(script).containsOnlyOnce("now())) < 10)");
        runScript(script.replace("now())) < 10)", "now())) < " + newFor.toSeconds() + ")"));
    }

    /** Runs the statements between a script's two changes of the delimiter. */
    void runScript(String script) {
        run(script.substring(script.indexOf("delimiter $$") + "delimiter $$".length(), script.indexOf("delimiter ;"))
                .replaceFirst("\\$\\$\\s*(--.*\\s*)*$", "")
                .split("\\$\\$", 0));
    }

    private boolean isInstalled() {
        return !run("show tables like 'locker_schema'").isEmpty();
    }

    List<String> rows() {
        return !isInstalled()
                ? List.of()
                : run(
                        "select concat('lock ', name) from locker_lock where name <> ''",
                        "select concat('inbox ', name) from locker_inbox where name <> ''",
                        "select concat('session ', id) from locker_session");
    }

    LockSubject lockSubject() {
        return new StoreLockSubject(options -> open(address(), options.requestTimeout())) {
            @Override
            public Optional<String> address() {
                return Optional.of(MysqlTestSchema.this.address());
            }

            @Override
            public Optional<List<String>> leftovers() {
                return Optional.of(rows());
            }

            @Override
            public void close() {
                MysqlTestSchema.this.close();
            }
        };
    }

    @Override
    public void pass(Duration time) {
        Await.letPass(time);
    }

    @Override
    public void close() {
        if (isInstalled()) {
            run(
                    "delete from locker_lock where name <> ''",
                    "delete from locker_inbox",
                    "delete from locker_session",
                    "delete from locker_wake where session_id <> ''");
        }
        free(server).add(database);
    }
}
