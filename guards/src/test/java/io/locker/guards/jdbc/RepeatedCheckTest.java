package io.locker.guards.jdbc;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.FencingToken;
import io.locker.guards.Offer;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A holder commits twice within a second, on the databases where the guard's rows are compared by value. */
@Tag("ci")
final class RepeatedCheckTest {
    private final JdbcGuard guard = new JdbcGuard();

    @ParameterizedTest
    @EnumSource(names = {"H2", "MARIADB"})
    void aSnapshotBetweenTwoPlainChecksOfOneTokenIsRefused(TestDatabase kind) throws SQLException {
        DataSource source = kind.fresh();
        try (Connection holder = source.getConnection();
                Connection next = source.getConnection();
                Statement read = next.createStatement()) {
            guard.createTable(holder);
            holder.setAutoCommit(false);
            next.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            next.setAutoCommit(false);
            // A new second can begin between the checks, but not in each round.
            for (long token = 1; token <= 3; token++) {
                Offer offer = new Offer("orders", new FencingToken(token));
                guard.check(holder, offer);
                holder.commit();
                read.executeQuery("select * from locker_guard").close();
                guard.check(holder, offer);
                holder.commit();

                List<Offer> later = List.of(new Offer("orders", new FencingToken(token + 1)));
                assertThatThrownBy(() -> guard.checkWithSnapshot(next, later))
                        .isInstanceOf(StaleSnapshotException.class);
                next.rollback();
            }
        }
    }

    /** If a clean-up set the row's time back, later checks could bring it to the value in the snapshot again. */
    @Test
    void aCleanUpHidesNoCommitFromAnOlderSnapshot() throws SQLException {
        DataSource source = TestDatabase.MARIADB.fresh();
        try (Connection holder = source.getConnection();
                Connection next = source.getConnection()) {
            guard.createTable(holder);
            holder.setAutoCommit(false);
            next.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            next.setAutoCommit(false);
            Offer offer = new Offer("orders", new FencingToken(1));
            for (int checks = 0; checks < 50; checks++) {
                guard.check(holder, offer);
            }
            holder.commit();
            long inSnapshot = seenAt(next);

            guard.cleanUp(source, Duration.ofSeconds(1));
            do {
                guard.check(holder, offer);
            } while (seenAt(holder) < inSnapshot);
            holder.commit();

            List<Offer> later = List.of(new Offer("orders", new FencingToken(2)));
            assertThatThrownBy(() -> guard.checkWithSnapshot(next, later)).isInstanceOf(StaleSnapshotException.class);
        }
    }

    private static long seenAt(Connection connection) throws SQLException {
        return TokenCheck.first(Statements.of(connection).query(1, "select max(seen_at) from locker_guard"))
                .orElseThrow();
    }
}
