package io.locker.guards.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.FencingToken;
import io.locker.guards.Offer;
import io.locker.testsupport.Together;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The check of a snapshot on the embedded databases that have snapshots. */
final class EmbeddedSnapshotTest {
    private final JdbcGuard guard = new JdbcGuard();

    private DataSource open(TestDatabase kind) throws SQLException {
        DataSource source = kind.fresh();
        if (kind == TestDatabase.HSQLDB) {
            TestDatabase.execute(source, "set database transaction control mvcc");
        }
        TestDatabase.execute(source, TransactionInterleaving.SCHEMA, TransactionInterleaving.CONTENT);
        try (Connection connection = source.getConnection()) {
            guard.createTable(connection);
            connection.setAutoCommit(false);
            check(connection, "known");
            connection.commit();
        }
        return source;
    }

    private void check(Connection connection, String resource) throws SQLException {
        guard.checkWithSnapshot(connection, List.of(new Offer(resource, new FencingToken(5))));
    }

    /** The isolation levels are JDBC's numbers, and 6 is H2's {@code SNAPSHOT}. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            H2,     4, locker_guard
            H2,     6, thing
            H2,     8, thing
            HSQLDB, 4, thing
            HSQLDB, 8, thing
            SQLITE, 8, thing
            """)
    void aSnapshotThatMissesAGuardedCommitIsRefused(TestDatabase kind, int isolation, String table)
            throws SQLException {
        DataSource source = open(kind);
        try (Connection reader = source.getConnection();
                Connection writer = source.getConnection();
                Statement statement = reader.createStatement()) {
            reader.setTransactionIsolation(isolation);
            reader.setAutoCommit(false);
            writer.setAutoCommit(false);
            for (String resource : List.of("known", "new")) {
                statement.executeQuery("select * from " + table).close();
                check(writer, resource);
                try (Statement change = writer.createStatement()) {
                    change.executeUpdate("update thing set last_token = last_token + 1");
                }
                writer.commit();

                assertThatThrownBy(() -> check(reader, resource), resource).isInstanceOf(StaleSnapshotException.class);

                reader.rollback();
                check(reader, resource);
                reader.commit();
            }
        }
    }

    @Test
    void aDeadlockWithoutASnapshotIsNotAStaleSnapshot() throws Exception {
        DataSource source = open(TestDatabase.H2);
        List<SQLException> failures = new CopyOnWriteArrayList<>();
        try (Connection one = source.getConnection();
                Connection two = source.getConnection()) {
            one.setAutoCommit(false);
            two.setAutoCommit(false);
            check(one, "other");
            one.commit();
            check(one, "other");
            check(two, "known");

            Together.run(List.of(one, two), connection -> {
                try {
                    check(connection, connection.equals(one) ? "known" : "other");
                } catch (SQLException e) {
                    failures.add(e);
                }
                connection.rollback();
            });
        }

        assertThat(failures).isNotEmpty().doesNotHaveAnyElementsOfTypes(StaleSnapshotException.class);
    }
}
