package io.locker.jdbc.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.LockName;
import io.locker.spi.StoreBackend;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests use plain index scans, the only ones that do not slow down with the dead rows of a busy lock. */
@Tag("ci")
final class PostgresPlanTest {
    private static final LockName NAME = new LockName("busy");
    private static final String READ = "locker_read('busy')";

    private final PostgresTestSchema testSchema = PostgresTestSchema.shared();

    @BeforeEach
    void post() {
        try (StoreBackend store = testSchema.open()) {
            assertThat(store.post(NAME, List.of("request"), Set.of()).inbox()).hasSize(1);
        }
    }

    @AfterEach
    void close() {
        testSchema.close();
    }

    /** PostgreSQL counts sequential scans and the rows of bitmap scans for the table, and all else for the index. */
    private long slowScansOf(String call) throws SQLException {
        String counters = "select sum(pg_stat_get_xact_numscans(t) + pg_stat_get_xact_tuples_fetched(t))"
                + " from unnest('{locker_lock, locker_inbox}'::regclass[]) t";
        try (Connection connection = testSchema.connect();
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute("set search_path = " + testSchema.schema() + "; select " + call);
            try (ResultSet row = statement.executeQuery(counters)) {
                assertThat(row.next()).isTrue();
                return row.getLong(1);
            } finally {
                connection.rollback();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                READ,
                "locker_post('busy', '{another}', '{}', 60000)",
                "locker_swap('busy', 0, 'document', '{}', false, '{}', 60000)",
                "locker_swap_uncontended('free', 0, 'document', true, true, 60000)",
                "locker_splice('busy', '1 1', 1, '', 0, 1, '')"
            })
    void aRequestStaysOnTheIndexWithAndWithoutStatistics(String call) throws SQLException {
        assertThat(slowScansOf(call)).isZero();

        testSchema.run("analyze SCHEMA.locker_lock, SCHEMA.locker_inbox");

        assertThat(slowScansOf(call)).isZero();
    }

    @Test
    void theOwnerAddsThePlannerSettingsToAnInstalledSchema() throws SQLException {
        testSchema.run("alter function SCHEMA.locker_read reset all");
        assertThat(slowScansOf(READ)).isPositive();

        try (StoreBackend store = testSchema.open()) {
            assertThat(store.read(NAME).inbox()).hasSize(1);
        }

        assertThat(slowScansOf(READ)).isZero();
    }

    @Test
    void aClientOpensWhileAnotherChangesTheFunctions() throws SQLException {
        testSchema.run("alter function SCHEMA.locker_read reset all");
        try (Connection administrator = testSchema.connect();
                Statement statement = administrator.createStatement()) {
            administrator.setAutoCommit(false);
            statement.execute("alter function " + testSchema.schema() + ".locker_read cost 101");

            try (StoreBackend store = testSchema.open()) {
                assertThat(store.read(NAME).inbox()).hasSize(1);
            }

            try (ResultSet blocked = statement.executeQuery(
                    "select pid from pg_stat_activity where pg_backend_pid() = any (pg_blocking_pids(pid))")) {
                assertThat(blocked.next())
                        .as("a request still waits at the server")
                        .isFalse();
            }
        }
    }
}
