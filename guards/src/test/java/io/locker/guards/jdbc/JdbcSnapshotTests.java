package io.locker.guards.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.locker.api.FencingToken;
import io.locker.guards.Offer;
import io.locker.guards.StaleTokenException;
import io.locker.testkit.Await;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The check in a transaction that may already have read something. */
abstract class JdbcSnapshotTests extends JdbcMergeTests {

    JdbcSnapshotTests(TestDatabase kind) {
        super(kind);
    }

    private Connection beginWith(int isolation) throws SQLException {
        assumeTrue(
                kind == TestDatabase.POSTGRESQL || kind == TestDatabase.MARIADB || kind == TestDatabase.MYSQL,
                "needs a database server");
        Connection connection = begin();
        connection.setTransactionIsolation(isolation);
        return connection;
    }

    private static long readThing(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("select last_token from thing where id = 1")) {
            row.next();
            return row.getLong(1);
        }
    }

    private void checkAll(Connection connection, FencingToken token, String... resources) throws SQLException {
        guard.checkWithSnapshot(
                connection,
                Stream.of(resources).map(name -> new Offer(name, token)).toList());
    }

    private void increment(FencingToken token, String... resources) throws SQLException {
        try (Connection connection = begin()) {
            checkAll(connection, token, resources);
            set(connection, readThing(connection) + 1);
            connection.commit();
        }
    }

    @ParameterizedTest(name = "token in the snapshot: {0}, of the missed commit: {1}, offered: {2}")
    @CsvSource({"5, 6, 7", "0, 6, 7", "5, 7, 7", "7, 7, 7"})
    void aSnapshotThatMissesAGuardedCommitIsRefused(long inSnapshot, long missed, long offered) throws SQLException {
        if (inSnapshot > 0) {
            increment(new FencingToken(inSnapshot), "b");
        }
        FencingToken token = new FencingToken(offered);
        try (Connection connection = beginWith(Connection.TRANSACTION_REPEATABLE_READ)) {
            long before = readThing(connection);
            increment(new FencingToken(missed), "b");

            // PostgreSQL aborts the one statement of both names, and does not say at which row.
            assertThatThrownBy(() -> checkAll(connection, token, "a", "b"))
                    .isInstanceOf(StaleSnapshotException.class)
                    .hasMessageContaining(
                            kind == TestDatabase.POSTGRESQL ? "resources=2 first=a last=b" : "resource=b");

            connection.rollback();
            readThing(connection);
            increment(token, "b");
            assertThatThrownBy(() -> checkAll(connection, token, "b"))
                    .isInstanceOf(StaleSnapshotException.class)
                    .hasMessageContaining("resource=b");

            connection.rollback();
            checkAll(connection, token, "a", "b");
            assertThat(readThing(connection)).isEqualTo(before + 2);
        }
    }

    @Test
    void aSnapshotThatMissesNoGuardedCommitIsAccepted() throws SQLException {
        increment(FIVE, "a");
        try (Connection connection = beginWith(Connection.TRANSACTION_REPEATABLE_READ)) {
            readThing(connection);
            increment(SIX, "unrelated");
            try (Connection rolledBack = begin()) {
                checkAll(rolledBack, SIX, "a");
                rolledBack.rollback();
            }

            checkAll(connection, SIX, "a", "new");
            checkAll(connection, SIX, "a", "new");
            checkAll(connection, SEVEN, "a", "new");
            connection.commit();
            assertThat(guard.seen(connection, "a")).contains(SEVEN);
        }
    }

    @Test
    void readCommittedSeesAGuardedCommitAfterItsFirstRead() throws SQLException {
        try (Connection connection = beginWith(Connection.TRANSACTION_READ_COMMITTED)) {
            long before = readThing(connection);
            increment(FIVE, "a");

            checkAll(connection, SIX, "a");
            assertThat(readThing(connection)).isEqualTo(before + 1);
        }
    }

    @Test
    void aFirstCheckWaitsForTheEarlierHolderAndSeesItsCommit() throws Exception {
        increment(FIVE, "a", "b");
        try (Connection earlier = begin();
                Connection later = begin()) {
            checkAll(earlier, SIX, "b");
            set(earlier, 42);
            Future<Long> read = threads.submit(() -> {
                checkAll(later, SEVEN, "a", "b");
                return readThing(later);
            });
            Await.always(Duration.ofMillis(100), "the later check waits", () -> !read.isDone());
            earlier.commit();

            assertThat(Await.get(read)).isEqualTo(42);
        }
    }

    @Test
    void theSnapshotCheckRefusesAnOlderTokenEvenAfterACleanUp() throws SQLException {
        increment(SIX, "a");
        assertThatThrownBy(() -> increment(FIVE, "a")).isInstanceOf(StaleTokenException.class);

        age("a", 1_000);
        assertThat(guard.cleanUp(connections, Duration.ofSeconds(500))).isOne();
        assertThatThrownBy(() -> increment(FIVE, "a")).isInstanceOf(StaleTokenException.class);
    }

    @Test
    void theSnapshotCheckRefusesAutoCommit() throws SQLException {
        try (Connection connection = connections.getConnection()) {
            assertThatThrownBy(() -> guard.checkWithSnapshot(connection, List.of(new Offer("a", FIVE))))
                    .isInstanceOf(IllegalStateException.class);
        }
    }
}
