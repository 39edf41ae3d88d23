package io.locker.guards.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import io.locker.guards.Offer;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A check behind a transaction that never ends. Each test sets one limit, and leaves the others at ten minutes. */
abstract class JdbcWaitLimitTests extends JdbcOtherStoreTests {
    private static final Duration BRIEF = Duration.ofMillis(300);
    private static final Duration LONG = Duration.ofMinutes(10);

    /** Less than the shortest lock timeout that a database of these tests has by itself. */
    private static final long BOUND_SECONDS = 18;

    JdbcWaitLimitTests(TestDatabase kind) {
        super(kind);
    }

    private static Locker open(Duration requestTimeout) {
        return Locker.open(
                "memory:" + UUID.randomUUID(),
                LockerOptions.defaults().withLease(LONG).withRequestTimeout(requestTimeout));
    }

    private Connection hang() throws SQLException {
        Connection hung = begin();
        guard.check(hung, new Offer("a", FIVE));
        return hung;
    }

    private Future<Throwable> checkInBackground(Hold hold) {
        return threads.submit(() -> {
            try (Connection later = begin()) {
                Throwable failure = catchThrowable(() -> guard.check(later, "a", hold));
                assertThat(Thread.currentThread().isInterrupted()).isFalse();
                return failure;
            }
        });
    }

    private static Throwable assertTimesOut(Future<Throwable> check) throws Exception {
        Throwable failure = check.get(BOUND_SECONDS, TimeUnit.SECONDS);
        assertThat(failure)
                .isInstanceOf(GuardTimeoutException.class)
                .hasMessageContainingAll("earlier holder's transaction is still open", "resource=a");
        return failure;
    }

    private void assertTimesOut(Duration requestTimeout, AcquireOptions options) throws Exception {
        try (Locker locker = open(requestTimeout);
                Connection hung = hang();
                Hold hold = locker.lock("a").acquire(options)) {
            assertTimesOut(checkInBackground(hold));
            hung.commit();
        }
    }

    static String endStatement(Throwable failure) {
        assertThat(failure).message().containsPattern("session=\\d+ end=\"");
        return String.valueOf(failure.getMessage()).split("end=\"", -1)[1].split("\"", -1)[0];
    }

    @Test
    void aWaitEndsWithTheWaitTime() throws Exception {
        assertTimesOut(LONG, AcquireOptions.within(BRIEF));
    }

    @Test
    void aHoldFromATryGetsTheRequestTimeout() throws Exception {
        try (Locker locker = open(LONG);
                Hold hold = locker.lock("a").acquire(AcquireOptions.within(Duration.ZERO))) {
            assertThat(WaitLimit.of(List.of(hold), null).nanos()).isEqualTo(LONG.toNanos());
            assertThat(WaitLimit.of(List.of(hold), Duration.ZERO).nanos()).isEqualTo(LONG.toNanos());
        }
    }

    @Test
    void aWaitTimeThatIsUsedUpStillLimitsTheWait() throws Exception {
        try (Locker locker = open(LONG);
                Hold hold = locker.lock("a").acquire(AcquireOptions.within(LONG))) {
            assertThat(WaitLimit.of(List.of(hold), Duration.ZERO).nanos()).isZero();
        }
    }

    @Test
    @Tag("ci")
    void aWaitEndsWithTheMaximumHoldTime() throws Exception {
        assertTimesOut(LONG, AcquireOptions.defaults().maxHold(Duration.ofSeconds(1)));
    }

    @Test
    @Tag("ci")
    void aWaitEndsAfterTheRequestTimeout() throws Exception {
        assertTimesOut(Duration.ofSeconds(1), AcquireOptions.defaults());
    }

    @Test
    @Tag("ci")
    void aWaitEndsWhenItsHoldIsBroken() throws Exception {
        assumeTrue(kind != TestDatabase.H2 && kind != TestDatabase.SQLITE, "The wait cannot be cancelled.");
        try (Locker locker = open(LONG);
                Connection hung = hang();
                Hold hold = locker.lock("a").acquire()) {
            Future<Throwable> check = checkInBackground(hold);
            assertThatThrownBy(() -> check.get(1500, TimeUnit.MILLISECONDS)).isInstanceOf(TimeoutException.class);

            locker.lock("a").breakHolds("test");

            assertTimesOut(check);
            hung.commit();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("ci")
    void theFailureGivesTheStatementThatEndsTheOpenTransaction(boolean isKnown) throws Exception {
        assumeTrue(kind != TestDatabase.DERBY && kind != TestDatabase.SQLITE, "No statement ends a session.");
        if (isKnown) {
            write("a", FIVE);
        }
        try (Locker locker = open(LONG);
                Connection hung = hang();
                Hold hold = locker.lock("a").acquire(AcquireOptions.within(Duration.ofSeconds(1)))) {
            Throwable failure = assertTimesOut(checkInBackground(hold));
            if (kind == TestDatabase.MARIADB || kind == TestDatabase.MYSQL) {
                // The server lists the transactions of other tests too.
                String id = Statements.of(hung)
                        .query(1, "select connection_id()")
                        .get(0)
                        .get(0);
                assertThat(failure)
                        .message()
                        .containsPattern("(session=|candidates=\\S*(\\d+, )*)" + id + "\\b.* end=\"kill ");
                TestDatabase.execute(connections, "kill " + id);
            } else {
                TestDatabase.execute(connections, endStatement(failure));
            }

            write("a", SIX);
        }
    }

    /** Returns a view that notes each statement that is created, and may refuse to be unwrapped. */
    static Connection observed(Connection connection, List<String> created, boolean hidesDriver) {
        InvocationHandler handler = (self, method, arguments) -> {
            if (method.getName().endsWith("Statement")) {
                created.add(method.getName());
            }
            return hidesDriver && method.getName().equals("isWrapperFor")
                    ? false
                    : method.invoke(connection, arguments);
        };
        return (Connection) Proxy.newProxyInstance(
                JdbcWaitLimitTests.class.getClassLoader(), new Class<?>[] {Connection.class}, handler);
    }

    @Test
    void anUncontendedCheckSendsFewStatements() throws Exception {
        List<Integer> forNewAndKnown = switch (kind) {
            case POSTGRESQL -> List.of(1, 1);
            case MARIADB -> List.of(2, 2);
            case MYSQL -> List.of(4, 4); // Two of them set and restore the session's timeout.
            case DERBY -> List.of(4, 1);
            case H2, SQLITE, HSQLDB -> List.of(5, 2);
        };
        for (int expected : forNewAndKnown) {
            List<String> created = new ArrayList<>();
            try (Connection connection = begin()) {
                guard.check(observed(connection, created, false), new Offer("a", FIVE));
                connection.commit();
            }
            assertThat(created).hasSize(expected);
        }
    }

    @Test
    void aWaitEndsBehindAPoolThatHidesTheDriver() throws Exception {
        assumeTrue(kind == TestDatabase.H2 || kind == TestDatabase.SQLITE, "The guard does not unwrap the driver.");
        try (Connection hung = hang();
                Connection later = begin()) {
            Connection pooled = observed(later, new ArrayList<>(), true);

            assertTimesOut(threads.submit(
                    () -> catchThrowable(() -> guard.check(pooled, new Offer("a", SIX), WaitLimit.of(BRIEF)))));

            String show = kind == TestDatabase.H2 ? "call lock_timeout()" : "pragma busy_timeout";
            assertThat(Statements.of(later).query(1, show)).containsExactly(List.of("20000"));
            hung.commit();
        }
    }

    @Test
    void aCheckLeavesTheSettingsOfItsTransactionAsTheyWere() throws Exception {
        List<String> setAndShow = switch (kind) {
            case POSTGRESQL -> List.of("set local lock_timeout = '77s'", "show lock_timeout");
            case MARIADB, MYSQL -> List.of("set innodb_lock_wait_timeout = 77", "select @@innodb_lock_wait_timeout");
            case H2 -> List.of("set lock_timeout 77000", "call lock_timeout()");
            case SQLITE -> List.of("pragma busy_timeout = 77000", "pragma busy_timeout");
            case HSQLDB, DERBY -> List.of();
        };
        assumeTrue(!setAndShow.isEmpty(), "A session has no lock timeout.");
        try (Connection connection = begin()) {
            Statements statements = Statements.of(connection);
            statements.execute(setAndShow.get(0));

            guard.check(connection, new Offer("a", FIVE));
            guard.checkWithSnapshot(connection, List.of(new Offer("a", SIX), new Offer("b", SIX)));

            assertThat(statements.query(1, setAndShow.get(1)).get(0).get(0)).startsWith("77");
        }
    }
}
