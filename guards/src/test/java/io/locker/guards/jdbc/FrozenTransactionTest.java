package io.locker.guards.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import io.locker.api.ClaimObserver;
import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.LockMode;
import io.locker.api.LockObserver;
import io.locker.api.MultiHold;
import io.locker.guards.Offer;
import io.locker.internal.holding.HoldOrigin;
import io.locker.testkit.Await;
import io.locker.testsupport.server.PgBouncerLaunchConfig;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestDataSources;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which sessions of PostgreSQL a check ends, and which it leaves alone. */
@Tag("ci")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class FrozenTransactionTest {
    private static final Duration LEASE = Duration.ofMillis(200);
    private static final Duration TWO_LEASES = LEASE.multipliedBy(2);
    private static final Duration LONG = Duration.ofMinutes(10);
    private static final FencingToken OLD = new FencingToken(1);

    private final JdbcGuard guard = new JdbcGuard();

    private final TestServer server = TestServers.own(PostgresLaunchConfig.PLAIN.with("max_prepared_transactions=1"));

    @AutoClose
    private final Locker locker = Locker.open(
            "memory:" + UUID.randomUUID(),
            LockerOptions.defaults().withLease(LONG).withRequestTimeout(LONG));

    @AutoClose("shutdownNow")
    private final ExecutorService threads = Executors.newCachedThreadPool();

    @BeforeAll
    void createUsersAndTable() throws SQLException {
        TestDatabase.execute(
                source(server, "postgres"),
                "create role shop login in role pg_signal_backend, pg_read_all_stats",
                "create role operator login in role shop",
                "grant create on schema public to shop");
        try (Connection connection = source(server, "shop").getConnection()) {
            guard.createTable(connection);
        }
    }

    @AfterAll
    void stopServer() {
        server.close();
    }

    private static DataSource source(TestServer at, String user) {
        return TestDataSources.of(
                "jdbc:postgresql://127.0.0.1:" + at.port() + "/postgres?prepareThreshold=0&user=" + user);
    }

    private static Connection begin(TestServer at, String user) throws SQLException {
        Connection connection = source(at, user).getConnection();
        connection.setAutoCommit(false);
        return connection;
    }

    private Connection begin() throws SQLException {
        return begin(server, "shop");
    }

    /** Lets a transaction pass the guard for a new resource, whose name it returns. */
    private String enter(Connection earlier) throws SQLException {
        String resource = "frozen/" + UUID.randomUUID();
        guard.check(earlier, new Offer(resource, OLD));
        return resource;
    }

    /** Returns a hold that tells the guard of a short lease, but that no pause of the test's JVM can end. */
    private Hold acquire(String name, Duration waitTime) throws InterruptedException {
        return acquireTelling(name, waitTime, Map.of("leaseNanos", LEASE.toNanos()));
    }

    /**
     * Returns such a hold that also seems just granted. The guard dates a grant too early by the time that it takes to
     * read the server's clock, so a slow machine would otherwise decide whether a session was idle before it.
     */
    private Hold succeed(String name, Duration waitTime) throws InterruptedException {
        return acquireTelling(name, waitTime, Map.of("leaseNanos", LEASE.toNanos(), "heldNanos", 0L));
    }

    private Hold acquireTelling(String name, Duration waitTime, Map<String, Long> answers) throws InterruptedException {
        Hold hold = locker.lock(name).acquire(AcquireOptions.within(waitTime));
        HoldOrigin.Known known = HoldOrigin.known(hold).orElseThrow();
        return (Hold) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Hold.class, HoldOrigin.Known.class},
                (_, method, arguments) -> answers.containsKey(method.getName())
                        ? answers.get(method.getName())
                        : method.invoke(
                                method.getDeclaringClass() == HoldOrigin.Known.class ? known : hold, arguments));
    }

    private void assertTimesOut(JdbcGuard checking, Connection later, Hold hold) throws SQLException {
        assertThatThrownBy(() -> checking.check(later, hold.name(), hold)).isInstanceOf(GuardTimeoutException.class);
        later.rollback();
    }

    private void assertIsLeftAlone(JdbcGuard checking, Connection earlier, Connection later) throws Exception {
        try (Hold hold = succeed(enter(earlier), TWO_LEASES)) {
            Await.letPass(LEASE);
            assertTimesOut(checking, later, hold);
            earlier.commit();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSuccessorEndsAFrozenTransactionAndGoesOn(boolean isKnown) throws Exception {
        CompletableFuture<Boolean> counted = observeEnd();
        try (Connection frozen = begin();
                Connection later = begin()) {
            String resource = enter(frozen);
            if (isKnown) {
                frozen.commit();
                guard.check(frozen, new Offer(resource, OLD));
            }
            try (Hold hold = succeed(resource, Await.SOON)) {
                guard.check(later, resource, hold);
                later.commit();

                assertThat(guard.seen(later, resource)).contains(hold.token());
            }
            assertThatThrownBy(frozen::commit).isInstanceOf(SQLException.class);
            Await.get(counted);
        }
    }

    private CompletableFuture<Boolean> observeEnd() {
        CompletableFuture<Boolean> ended = new CompletableFuture<>();
        locker.addObserver(new LockObserver() {
            @Override
            public ClaimObserver claimed(String nameTemplate, LockMode mode) {
                return new ClaimObserver() {};
            }

            @Override
            public void frozenTransactionEnded() {
                ended.complete(true);
            }
        });
        return ended;
    }

    @Test
    void aTransactionThatHasBeenIdleForLessThanALeaseIsLeftAlone() throws Exception {
        try (Connection earlier = begin();
                Connection later = begin();
                MultiHold holds = locker.all(enter(earlier), "other").acquire(AcquireOptions.within(TWO_LEASES))) {
            assertThatThrownBy(() -> guard.check(later, holds)).isInstanceOf(GuardTimeoutException.class);
            earlier.commit();
        }
    }

    @Test
    void aHealthyHolderMayBeIdleForTwoLeases() throws Exception {
        try (Hold hold = acquire("idle", TWO_LEASES);
                Connection idle = begin();
                Connection beside = begin()) {
            guard.check(idle, "idle", hold);
            Await.letPass(TWO_LEASES);

            assertTimesOut(guard, beside, hold);
            idle.commit();
        }
    }

    @Test
    void parallelTransactionsOfOneHoldAllCommit() throws Exception {
        try (Hold hold = acquire("parallel", LONG)) {
            List<Future<Boolean>> transactions = threads.invokeAll(Collections.nCopies(3, () -> {
                try (Connection connection = begin()) {
                    guard.check(connection, "parallel", hold);
                    Await.letPass(LEASE.plusMillis(50));
                    connection.commit();
                    return true;
                }
            }));
            for (Future<Boolean> transaction : transactions) {
                assertThat(transaction.get()).isTrue();
            }
        }
    }

    @Test
    void anEarlierHolderThatIsStillCommittingIsLeftAlone() throws Exception {
        try (Connection earlier = begin();
                Connection gate = begin();
                Connection later = begin()) {
            Statements.of(earlier).execute("""
                    create table slow (id int);
                    create function at_gate() returns trigger language plpgsql
                        as 'begin perform pg_advisory_xact_lock(7); return null; end';
                    create constraint trigger at_commit after insert on slow initially deferred
                        for each row execute function at_gate();
                    insert into slow values (1)""");
            String resource = enter(earlier);
            Statements.of(gate).execute("select pg_advisory_xact_lock(7)");
            Future<Boolean> commit = threads.submit(() -> {
                earlier.commit();
                return true;
            });
            while (Statements.of(gate)
                    .query(1, "select 1 from pg_locks where not granted")
                    .isEmpty()) {
                assertThat(commit).isNotDone();
            }
            try (Hold hold = succeed(resource, TWO_LEASES)) {
                Await.letPass(LEASE);
                assertTimesOut(guard, later, hold);
            } finally {
                gate.rollback();
            }
            assertThat(Await.get(commit)).isTrue();
        }
    }

    @Test
    void anOperatorsSessionUnderAnotherUserIsLeftAlone() throws Exception {
        try (Connection operator = begin(server, "operator");
                Connection later = begin()) {
            assertIsLeftAlone(guard, operator, later);
        }
    }

    @Test
    void aUserWhoMayNotEndSessionsTimesOut() throws Exception {
        String function = "execute on function pg_terminate_backend";
        TestDatabase.execute(source(server, "postgres"), "revoke " + function + " from public");
        try (Connection earlier = begin();
                Connection later = begin()) {
            assertIsLeftAlone(guard, earlier, later);
        } finally {
            TestDatabase.execute(source(server, "postgres"), "grant " + function + " to public");
        }
    }

    @Test
    void theEndingCanBeTurnedOff() throws Exception {
        try (Connection earlier = begin();
                Connection later = begin()) {
            assertIsLeftAlone(guard.withEndingFrozenTransactions(false), earlier, later);
        }
    }

    @Test
    void aHoldThatHasEndedEndsNoSession() throws Exception {
        try (Connection earlier = begin();
                Connection later = begin()) {
            Hold hold = succeed(enter(earlier), TWO_LEASES);
            hold.close();
            Await.letPass(LEASE);

            assertTimesOut(guard, later, hold);
            earlier.commit();
        }
    }

    @Test
    void aPreparedTransactionAndItsFormerSessionAreLeftAlone() throws Exception {
        try (Connection earlier = begin();
                Connection later = begin()) {
            String resource = enter(earlier);
            Statements.of(earlier).execute("prepare transaction 'earlier'");
            enter(earlier);
            try (Hold hold = succeed(resource, TWO_LEASES)) {
                Await.letPass(LEASE);
                assertTimesOut(guard, later, hold);
            }

            earlier.commit();
            TestDatabase.execute(source(server, "shop"), "commit prepared 'earlier'");
            assertThat(guard.seen(later, resource)).contains(OLD);
        }
    }

    @Test
    void behindPgBouncerOnlyTheFrozenTransactionIsEnded() throws Exception {
        try (TestServer pool = TestServers.own(new PgBouncerLaunchConfig(server.port(), 3, "transaction"));
                Connection frozen = begin(pool, "postgres");
                Connection unrelated = begin(pool, "postgres");
                Connection later = begin(pool, "postgres")) {
            enter(unrelated);
            try (Hold hold = succeed(enter(frozen), Await.SOON)) {
                guard.check(later, hold.name(), hold);
                later.commit();
            }

            unrelated.commit();
            assertThatThrownBy(frozen::commit).isInstanceOf(SQLException.class);
        }
    }
}
