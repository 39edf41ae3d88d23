package io.locker.guards.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alibaba.druid.pool.DruidDataSource;
import io.locker.Locker;
import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.MultiHold;
import io.locker.guards.Offer;
import io.locker.guards.StaleTokenException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The trigger in a transaction under several locks. */
@Tag("ci")
class PostgresTransferTest {
    private final JdbcGuard guard = new JdbcGuard();

    @AutoClose
    private final Locker locker = Locker.open("memory:" + UUID.randomUUID());

    private DataSource connections;

    @AutoClose
    private Connection connection;

    @BeforeEach
    void make() throws SQLException {
        connections = TestDatabase.POSTGRESQL.fresh();
        connection = connections.getConnection();
        guard.createTable(connection);
        TestDatabase.execute(
                connections,
                "create table account as select id, 0 as balance from generate_series(1, 600) id",
                PostgresTrigger.script("account", "'account/' || r.id"));
        connection.setAutoCommit(false);
    }

    private static Offer offer(int account, long token) {
        return new Offer("account/" + account, new FencingToken(token));
    }

    private void change(String accounts) throws SQLException {
        Statements.of(connection).execute("update account set balance = balance + 1 where id " + accounts);
    }

    private void assertSeen(int account, long token) throws SQLException {
        assertThat(guard.seen(connection, "account/" + account)).contains(new FencingToken(token));
    }

    private void assertStale(String accounts) {
        assertThatThrownBy(() -> change(accounts)).hasFieldOrPropertyWithValue("SQLState", PostgresTrigger.STALE);
    }

    @ParameterizedTest
    @CsvSource({"9, 5", "5, 9"})
    void eachRowIsComparedWithTheTokenOfItsOwnResource(long first, long second) throws SQLException {
        guard.check(connection, offer(1, first));
        guard.check(connection, offer(2, second));

        change("<= 2");

        assertSeen(1, first);
        assertSeen(2, second);
    }

    @ParameterizedTest
    @ValueSource(strings = {"check", "annotation", "show"})
    void eachHoldOfAMultiLockIsShownForItsOwnRows(String way) throws Exception {
        List<String> names =
                IntStream.rangeClosed(1, 600).mapToObj(id -> "account/" + id).toList();
        try (MultiHold holds = locker.all(names.toArray(String[]::new)).acquire()) {
            switch (way) {
                case "check" -> guard.check(connection, holds);
                case "show" -> PostgresTrigger.show(connection, holds);
                default -> guard.checkWithSnapshot(connection, new HoldOffers(holds.holds(), null));
            }

            change("> 0");

            for (Hold hold : holds.holds()) {
                assertThat(guard.seen(connection, hold.name())).contains(hold.token());
            }
        }
    }

    @Test
    void aStaleHoldCannotHideBehindALaterTokenOfAnotherLock() throws Exception {
        Hold stale = locker.lock("account/1").acquire();
        stale.close();
        try (Hold later = locker.lock("account/1").acquire();
                Hold other = locker.lock("account/2").acquire()) {
            guard.check(connection, later.name(), later);
            connection.commit();

            PostgresTrigger.show(connection, stale);
            PostgresTrigger.show(connection, other);

            assertStale("= 1");
        }
    }

    /** The triggers of earlier versions use that token for all rows. */
    @Test
    void aResourceWithoutATokenOfItsOwnGetsTheLastOne() throws SQLException {
        guard.checkWithSnapshot(connection, List.of(offer(10, 9), offer(11, 5), offer(12, 7)));

        change("= 1");

        assertSeen(1, 7);
    }

    @Test
    void theTokenOfAResourceEndsWithItsTransaction() throws SQLException {
        guard.check(connection, offer(1, 9));
        connection.commit();
        PostgresTrigger.show(connection, new FencingToken(5));

        assertStale("= 1");
    }

    @Test
    void aCheckThatTheFloorRefusesDoesNotOpenTheTrigger() throws SQLException {
        TestDatabase.execute(connections, "update locker_guard set token = 9");
        assertThatThrownBy(() -> guard.check(connection, offer(1, 5))).isInstanceOf(StaleTokenException.class);

        assertStale("= 1");
    }

    @Test
    void tokensAreShownBehindDruidsFirewall() throws Exception {
        try (DruidDataSource pool = new DruidDataSource();
                MultiHold holds =
                        locker.all("account/1", "account/2", "account/3").acquire()) {
            pool.setUrl(connection.getMetaData().getURL());
            pool.setUsername(connection.getMetaData().getUserName());
            pool.setFilters("wall");
            try (Connection walled = pool.getConnection()) {
                walled.setAutoCommit(false);
                guard.check(walled, holds);
                PostgresTrigger.show(walled, holds);
                Statements.of(walled).execute("update account set balance = 1 where id <= 3");
                walled.commit();
            }
            assertSeen(1, holds.token("account/1").value());
        }
    }
}
