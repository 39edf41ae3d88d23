package io.locker.cli.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.guards.StaleTokenException;
import io.locker.guards.jdbc.JdbcGuard;
import io.locker.testkit.Await;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.ServerVersion;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The manual's upgrade to PostgreSQL 18 by logical replication, while three clients count under a lock and a guard. */
@Tag("slow")
final class PostgresUpgradeTest {
    private static final int TURNS_PER_PHASE = 30;
    private static final JdbcGuard GUARD = new JdbcGuard();

    private final Queue<Long> confirmedTokens = new ConcurrentLinkedQueue<>();
    private final List<AtomicInteger> turns =
            Stream.generate(AtomicInteger::new).limit(3).toList();
    private volatile boolean isOver;

    @ParameterizedTest
    @ValueSource(strings = {"all tables", "tables in schema public"})
    void theCounterIsExactAndTokensRise(String published) throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        try (TestServer newer = TestServers.own(ServerVersion.POSTGRESQL_18);
                TestServer older = TestServers.own(PostgresLaunchConfig.PLAIN.with("wal_level=logical"));
                FaultProxy proxy = new FaultProxy(older.port())) {
            PostgresDatabase blue = new PostgresDatabase(older.url());
            PostgresDatabase green = new PostgresDatabase(newer.url());
            PostgresDatabase front = new PostgresDatabase(PostgresLaunchConfig.PLAIN.url(proxy.port()));
            install(blue);
            Hold former = formerHold(blue);
            List<Future<?>> clients = turns.stream()
                    .<Future<?>>map(own -> threads.submit(() -> count(front, own)))
                    .toList();
            awaitTurns(clients);

            green.copy(blue, "--schema-only");
            green.subscribeTo(blue, published);
            awaitTurns(clients);
            cutOver(blue, green);
            assertThat(PostgresDatabase.token(green.address() + "?maxGrantPause=0"))
                    .as("the token of a new client, before a running one can raise the epoch")
                    .isGreaterThan(blue.number("select max(token) from turn"));
            assertThatThrownBy(() -> addOne(green, former)).isInstanceOf(StaleTokenException.class);
            proxy.leadTo(newer.port());
            proxy.cut();
            awaitTurns(clients);

            isOver = true;
            for (Future<?> client : clients) {
                Await.get(client, Await.EVENTUALLY);
            }
            List<Long> tokens = green.run("select token from turn order by counted").stream()
                    .map(Long::valueOf)
                    .toList();
            assertThat(tokens).isSorted().doesNotHaveDuplicates().containsAll(confirmedTokens);
            assertThat(green.number("select value from counter")).isEqualTo(tokens.size());
        } finally {
            isOver = true;
            threads.shutdownNow();
        }
    }

    /** The epoch is that of a cluster that has had ten failovers. */
    private static void install(PostgresDatabase blue) throws SQLException {
        PostgresDatabase.token(blue.address());
        blue.run(
                "update locker.locker_epoch set base = 10",
                "create table counter (id int primary key, value bigint)",
                "insert into counter values (1, 0)",
                "create table turn (token bigint primary key, counted bigint)");
        try (Connection connection = blue.connect()) {
            GUARD.createTable(connection);
        }
    }

    private static Hold formerHold(PostgresDatabase blue) {
        try (Locker locker = Locker.open(blue.address(), PostgresDatabase.PATIENT);
                Hold hold = locker.lock("counter").tryAcquire().orElseThrow()) {
            return hold;
        }
    }

    private static void cutOver(PostgresDatabase blue, PostgresDatabase green) {
        blue.run(
                "alter database " + blue.name() + " set default_transaction_read_only = on",
                "select pg_terminate_backend(pid, 20000) from pg_stat_activity"
                        + " where backend_type = 'client backend' and pid <> pg_backend_pid()");
        String end = blue.run("select pg_current_wal_lsn()").get(0);
        blue.await("confirmed_flush_lsn >= '" + end + "' from pg_replication_slots");
        green.run("drop subscription feed");
        try (Commands commands = new Commands()) {
            Commands.Result setup = commands.run(green.address(), "setup");
            assertThat(setup.exitCode()).as(setup.output()).isZero();
        }
    }

    private void awaitTurns(List<Future<?>> clients) throws Exception {
        turns.forEach(own -> own.set(0));
        Await.until(
                Duration.ofMinutes(2),
                "each client has had its turns",
                () -> clients.stream().anyMatch(Future::isDone)
                        || turns.stream().allMatch(own -> own.get() >= TURNS_PER_PHASE));
        for (Future<?> client : clients) {
            if (client.isDone()) {
                client.get();
            }
        }
    }

    /** The guard may refuse a holder whose lock was not copied. If it refused all, nobody would have a turn. */
    private void count(PostgresDatabase front, AtomicInteger own) {
        String address = front.address() + "?maxGrantPause=1s";
        try (Locker locker = Locker.open(address, PostgresDatabase.PATIENT.withLease(Duration.ofSeconds(30)))) {
            while (!isOver) {
                try (Hold hold = locker.lock("counter").acquire()) {
                    addOne(front, hold);
                    confirmedTokens.add(hold.token().value());
                    own.incrementAndGet();
                } catch (LockException | SQLException | StaleTokenException duringTheMove) {
                    Await.letPass(Duration.ofMillis(100));
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void addOne(PostgresDatabase database, Hold hold) throws SQLException {
        try (Connection connection = database.connect();
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            GUARD.check(connection, "counter", hold);
            long next;
            try (ResultSet row = statement.executeQuery("select value + 1 from counter")) {
                row.next();
                next = row.getLong(1);
            }
            statement.execute("update counter set value = " + next);
            statement.execute("insert into turn values (" + hold.token().value() + ", " + next + ")");
            connection.commit();
        }
    }
}
