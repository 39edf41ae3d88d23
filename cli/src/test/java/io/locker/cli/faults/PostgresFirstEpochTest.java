package io.locker.cli.faults;

import static io.locker.cli.faults.PostgresDatabase.PATIENT;
import static io.locker.cli.faults.PostgresDatabase.token;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.guards.StaleTokenException;
import io.locker.guards.jdbc.JdbcGuard;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** A store that replaces no other starts with small tokens, and one that has started high stays there. */
@Tag("ci")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class PostgresFirstEpochTest {
    /** The output of {@code pg_dump --data-only --inserts} after release f2aa323e's first hold in an empty database. */
    private static final String RELEASED_ROWS = """
            INSERT INTO locker.locker_epoch VALUES (true, 308, 1, 7726984261632852258, '2027-01-04 16:05:19.651165+00');
            INSERT INTO locker.locker_schema VALUES (true, 1);
            SELECT pg_catalog.setval('locker.locker_revision', 31853120374, true);
            SELECT pg_catalog.setval('locker.locker_wake_key', 7269633148317897237, true);
            """;

    /** The token of that hold. */
    private static final long RELEASED_TOKEN = 1391644902452746240L;

    private final TestServer server = TestServers.own(PostgresLaunchConfig.PLAIN);

    @AfterAll
    void close() {
        server.close();
    }

    private PostgresDatabase withGuard() throws SQLException {
        PostgresDatabase database = PostgresDatabase.createOn(server);
        try (Connection connection = database.connect()) {
            new JdbcGuard().createTable(connection);
        }
        return database;
    }

    private static void write(PostgresDatabase guarded, PostgresDatabase locks) throws SQLException {
        try (Locker locker = Locker.open(locks.address(), PATIENT);
                Hold hold = locker.lock("stock").tryAcquire().orElseThrow();
                Connection connection = guarded.connect()) {
            connection.setAutoCommit(false);
            new JdbcGuard().check(connection, "stock", hold);
            connection.commit();
        }
    }

    @Test
    void aClientOfTheWrongDatabaseDoesNotLockOutTheOthers() throws SQLException {
        PostgresDatabase shop = withGuard();
        for (int i = 0; i < 10; i++) {
            write(shop, shop);
        }

        assertThatThrownBy(() -> write(shop, PostgresDatabase.createOn(server)))
                .isInstanceOf(StaleTokenException.class);
        write(shop, shop);
    }

    @Test
    void aGuardWithoutTokensShowsNoEarlierStore() throws SQLException {
        assertThat(token(withGuard().address()) >> 52).isEqualTo(1);
    }

    @Test
    void aReleasedStoreThatStartedAtTheClockKeepsItsLargeTokens() {
        PostgresDatabase database = PostgresDatabase.createOn(server);
        token(database.address());
        database.run("truncate locker.locker_epoch, locker.locker_schema", RELEASED_ROWS);
        // Only the client is new. Another server would count as a restore, which raises the epoch.
        database.run("update locker.locker_epoch set system = (select system_identifier from pg_control_system())");

        long next = token(database.address());

        assertThat(next).isGreaterThan(RELEASED_TOKEN);
        assertThat(next >> 52).isEqualTo(RELEASED_TOKEN >> 52);
    }
}
