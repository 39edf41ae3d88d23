package io.locker.guards.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.locker.api.FencingToken;
import io.locker.guards.Offer;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Errors that MariaDB and SQLite tell by a number alone. */
final class SqlErrorsTest {
    private static final Offer OFFER = new Offer("orders", new FencingToken(5));

    private final JdbcGuard guard = new JdbcGuard();

    /** The same database, with a setting on each connection. */
    private static DataSource with(DataSource plain, String setting) {
        return (DataSource) Proxy.newProxyInstance(
                SqlErrorsTest.class.getClassLoader(), new Class<?>[] {DataSource.class}, (proxy, method, arguments) -> {
                    Connection connection = plain.getConnection();
                    ask(connection, setting);
                    return connection;
                });
    }

    /** Says whether there was a row. */
    private static boolean ask(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            return statement.execute(sql) && statement.getResultSet().next();
        }
    }

    private static DataSource mariaDbWithSnapshotIsolation() throws SQLException {
        DataSource plain = TestDatabase.MARIADB.fresh();
        try (Connection connection = plain.getConnection()) {
            assumeTrue(
                    ask(connection, "show variables like 'innodb_snapshot_isolation'"),
                    "This MariaDB has no snapshot isolation.");
            new JdbcMergeGuard().createTables(connection);
        }
        return with(plain, "set innodb_snapshot_isolation = on");
    }

    @ParameterizedTest
    @CsvSource({"MARIADB, set innodb_lock_wait_timeout = 0", "SQLITE, select 1"})
    void aLockTimeoutMeansThatTheResourceIsBusy(TestDatabase kind, String setting) throws SQLException {
        DataSource plain = kind.fresh();
        try (Connection inside = plain.getConnection()) {
            guard.createTable(inside);
            inside.setAutoCommit(false);
            guard.check(inside, OFFER);

            assertThat(new JdbcTokens(with(plain, setting), guard).enter(OFFER, Duration.ofSeconds(1)))
                    .isEmpty();
        }
    }

    @Test
    void aSnapshotConflictIsASerializationFailure() throws SQLException {
        DataSource source = mariaDbWithSnapshotIsolation();
        TestDatabase.execute(source, "insert into locker_guard values ('orders', 1, 0)");
        try (Connection connection = source.getConnection()) {
            connection.setAutoCommit(false);
            ask(connection, "select * from locker_guard");
            TestDatabase.execute(source, "update locker_guard set token = 2");

            assertThatThrownBy(() -> guard.check(connection, OFFER))
                    .isInstanceOfSatisfying(
                            SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("40001"));
        }
    }

    @Test
    void mergedWorkIsRepeatedAfterASnapshotConflict() throws Exception {
        DataSource source = mariaDbWithSnapshotIsolation();
        TestDatabase.execute(source, TransactionInterleaving.SCHEMA, TransactionInterleaving.CONTENT);
        AtomicInteger tries = new AtomicInteger();

        new JdbcMergeGuard()
                .<Integer, String>worker(source, (connection, batch) -> {
                    ask(connection, "select * from thing");
                    if (tries.incrementAndGet() == 1) {
                        TestDatabase.execute(source, "update thing set last_token = 77");
                    }
                    ask(connection, "update thing set last_token = 5");
                    batch.operations().forEach(one -> one.settle("done"));
                })
                .apply(FakeOperation.batch(OFFER.token(), new FakeOperation("a", 1, 1, 10)));

        assertThat(tries).hasValue(2);
    }
}
