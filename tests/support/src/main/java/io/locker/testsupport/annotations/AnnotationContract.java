package io.locker.testsupport.annotations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.ClaimObserver;
import io.locker.api.Hold;
import io.locker.api.LockLostException;
import io.locker.api.LockMode;
import io.locker.api.LockTimeoutException;
import io.locker.testkit.Await;
import io.locker.testsupport.annotations.Bank.Account;
import io.locker.testsupport.annotations.Bank.Payment;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServers;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What {@code guard} and {@code all} mean in every framework, shown on instances that share one PostgreSQL. */
@Tag("ci")
public abstract class AnnotationContract {
    private static final LockerOptions PATIENT =
            LockerOptions.defaults().withLease(Duration.ofHours(1)).withRequestTimeout(Duration.ofMinutes(10));

    private final String schema = "bank_" + UUID.randomUUID().toString().substring(0, 8);
    private final String url = "jdbc:"
            + TestServers.shared(PostgresLaunchConfig.PLAIN).url().replace("postgres@", "")
            + "?user=postgres&currentSchema=" + schema;
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Locker locks = open();

    /**
     * One instance of an application.
     *
     * @param database gives the connection of the thread's transaction
     */
    public record Instance(Bank bank, DataSource database, AutoCloseable resources) {

        /** Runs a statement, and returns the number in its first row, or zero. */
        long run(String sql) {
            try (Connection connection = database.getConnection();
                    Statement statement = connection.createStatement()) {
                return statement.execute(sql) && statement.getResultSet().next()
                        ? statement.getResultSet().getLong(1)
                        : 0;
            } catch (SQLException e) {
                throw new IllegalStateException(e);
            }
        }

        long balance(int id) {
            return run("select balance from account where id = " + id);
        }

        /** Reads and then writes, so that only the lock keeps an update from being lost. */
        void add(int id, int amount) {
            run("update account set balance = " + (balance(id) + amount) + " where id = " + id);
        }
    }

    /** Starts an instance with a pool of at least four connections. */
    protected abstract Instance start(Locker locker, String jdbcUrl) throws Exception;

    private Locker open() {
        Locker locker = Locker.open("memory:" + schema, PATIENT);
        opened.push(locker);
        return locker;
    }

    private Instance start() throws Exception {
        return start(open());
    }

    private Instance start(Locker locker) throws Exception {
        Instance instance = start(locker, url);
        opened.push(instance.resources());
        return instance;
    }

    private void administer(String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @BeforeEach
    void createAccounts() throws SQLException {
        administer("create schema " + schema + "; create table account (id int primary key, balance int);"
                + " insert into account values (1, 0), (2, 0)");
    }

    @AfterEach
    void stop() throws Exception {
        threads.shutdownNow();
        while (!opened.isEmpty()) {
            opened.pop().close();
        }
        administer("drop schema " + schema + " cascade");
    }

    private boolean isLocked(int id) {
        return !locks.lock("account/" + id).inspect().holders().isEmpty();
    }

    @Test
    void theGuardRecordsTheTokenInTheMethodsTransaction() throws Exception {
        Instance one = start();
        String rows = "select count(*) from locker_guard where resource like '%account/1'";

        assertThatThrownBy(() -> one.bank().pay(1, () -> {
                    assertThat(one.run(rows)).isOne();
                    throw new ArithmeticException();
                }))
                .isInstanceOf(ArithmeticException.class);
        assertThat(one.run(rows)).isZero();

        one.bank().pay(1, () -> one.add(1, 5));
        assertThat(one.run(rows)).isOne();
        assertThat(one.balance(1)).isEqualTo(5);
    }

    private void recordLaterHolder(int id) throws SQLException {
        administer("update locker_guard set token = " + Long.MAX_VALUE + " where resource like '%account/" + id + "'");
    }

    @Test
    void aStaleTokenKeepsTheMethodFromRunning() throws Exception {
        Instance one = start();
        one.bank().pay(1, () -> {});
        recordLaterHolder(1);

        assertThatThrownBy(() -> one.bank().pay(1, AnnotationContract::never))
                .hasStackTraceContaining("StaleTokenException");
        assertThat(isLocked(1)).isFalse();
    }

    @Test
    void aGuardWithoutATransactionIsRefused() throws Exception {
        Instance one = start();

        assertThatThrownBy(() -> one.bank().payInCallersTransaction(1, AnnotationContract::never))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("add @Transactional");
        assertThat(isLocked(1)).isFalse();
    }

    @Test
    void locksInMemoryGetADroppedTableBack() throws Exception {
        Instance one = start();
        one.bank().pay(1, () -> {});
        administer("drop table locker_guard");

        one.bank().pay(1, () -> one.add(1, 5));

        assertThat(one.balance(1)).isEqualTo(5);
    }

    @Test
    void anUnusableTableIsReportedWithItsScript() throws Exception {
        Instance one = start();
        one.bank().pay(1, () -> {});
        administer("alter table locker_guard drop column token");

        assertThatThrownBy(() -> one.bank().pay(1, AnnotationContract::never))
                .hasMessageContainingAll("in a migration", "script=\"create");
    }

    @Test
    void theNextHolderDoesNotOverlapWithAHungTransaction() throws Exception {
        Instance sick = start();
        Locker impatient = Locker.open("memory:" + schema, PATIENT.withRequestTimeout(Duration.ofSeconds(2)));
        opened.push(impatient);
        Instance healthy = start(impatient);
        CompletableFuture<Boolean> inside = new CompletableFuture<>();
        CompletableFuture<Boolean> answer = new CompletableFuture<>();
        Future<?> hung = threads.submit(() -> sick.bank().pay(1, () -> {
            sick.add(1, 100);
            inside.complete(true);
            answer.join();
        }));
        try {
            Await.get(inside);
            locks.lock("account/1").breakHolds("hangs");

            assertThatThrownBy(() -> healthy.bank().pay(1, AnnotationContract::never))
                    .hasMessageContaining("earlier holder's transaction is still open");
            healthy.bank().pay(2, () -> {});
        } finally {
            answer.complete(true);
        }
        assertThatThrownBy(() -> Await.get(hung)).isInstanceOf(ExecutionException.class);
    }

    @Test
    void aSnapshotFromBeforeThePreviousHolderIsRefused() throws Exception {
        Instance one = start();
        Instance other = start();

        assertThatThrownBy(() -> one.bank().inTransaction(() -> {
                    one.run("set transaction isolation level repeatable read");
                    one.balance(1);
                    CompletableFuture.runAsync(() -> other.bank().pay(1, () -> other.add(1, 5)), threads)
                            .join();
                    one.bank().payInCallersTransaction(1, AnnotationContract::never);
                }))
                .hasMessageContaining("snapshot is older than the previous holder's commit");
    }

    private Future<?> repeat(Runnable call) {
        return threads.submit(() -> IntStream.range(0, 40).forEach(round -> call.run()));
    }

    private static Runnable moving(Instance instance, int from, int to, int amount) {
        return () -> {
            instance.add(from, -amount);
            instance.add(to, amount);
        };
    }

    @Test
    void transfersInBothDirectionsEndAndLoseNoUpdate() throws Exception {
        Instance one = start();
        Instance other = start();

        for (Future<?> caller : List.of(
                repeat(() -> one.bank().transfer(1, 2, moving(one, 1, 2, 1))),
                repeat(() -> one.bank().transfer(2, 1, moving(one, 2, 1, 10))),
                repeat(() -> other.bank().transfer(2, 1, moving(other, 2, 1, 100))),
                repeat(() -> other.bank().reserve(1, () -> other.bank().reserve(2, moving(other, 1, 2, 1000)))))) {
            Await.get(caller);
        }

        assertThat(one.balance(2)).isEqualTo(40 * (1 - 10 - 100 + 1000));
        assertThat(one.balance(1)).isEqualTo(-one.balance(2));
    }

    @Test
    void aListOfIdsHasOneGuardedLockEachAndOneLabel() throws Exception {
        Locker locker = open();
        Set<String> labels = ConcurrentHashMap.newKeySet();
        locker.addObserver((template, mode) -> {
            labels.add(template.replace("#", ""));
            return new ClaimObserver() {};
        });
        Instance one = start(locker);
        List<Integer> ids = IntStream.range(0, 300).boxed().toList();

        one.bank().payAll(ids, () -> {
            assertThat(ids).allMatch(this::isLocked);
            assertThat(one.bank().holdOf("account/299").isValid()).isTrue();
        });

        assertThat(ids).noneMatch(this::isLocked);
        assertThat(one.run("select count(*) from locker_guard where resource like '%account/%'"))
                .isEqualTo(300);
        Await.until("a claim is observed", () -> !labels.isEmpty());
        assertThat(labels).containsExactly("account/{ids}");
    }

    @Test
    void aCallTakesAllItsLocksOrNone() throws Exception {
        Instance one = start();
        locks.lock("account/2").acquire();

        assertThatThrownBy(() -> one.bank().payAll(List.of(3, 2, 1), AnnotationContract::never))
                .isInstanceOf(LockTimeoutException.class)
                .hasMessageContaining("account/2");
        one.bank().audit(payments(1, 2), AnnotationContract::never);

        Await.until("the others are free", () -> !isLocked(1) && !isLocked(3));
    }

    private static List<Payment> payments(Integer... ids) {
        return Stream.of(ids).map(id -> new Payment(new Account(id))).toList();
    }

    @Test
    @SuppressWarnings("NullAway") // an application may pass null
    void aPropertyOfEachElementNamesALockInTheGivenMode() throws Exception {
        Bank bank = start().bank();
        AtomicBoolean ran = new AtomicBoolean();

        bank.audit(payments(2, 1, 2), () -> {
            assertThat(Stream.of("account/1", "account/2", "ledger").map(bank::holdOf))
                    .allMatch(hold -> hold.mode() == LockMode.SHARED);
            ran.set(true);
        });

        assertThat(ran).isTrue();
        assertThatThrownBy(() -> bank.audit(List.of(new Payment(null)), AnnotationContract::never))
                .hasMessageContaining("is null");
    }

    @Test
    void anEmptyListAndARepeatedIdNeedNoSpecialCare() throws Exception {
        Instance one = start();

        one.bank().payAll(List.of(), () -> one.add(1, 1));
        one.bank().transfer(1, 1, () -> one.add(1, 1));

        assertThat(one.balance(1)).isEqualTo(2);
    }

    @Test
    void aNestedCallSharesItsCallersHoldAndLeavesItHeld() throws Exception {
        Bank bank = start().bank();

        bank.reserve(1, () -> {
            Hold outer = bank.holdOf("account/1");
            bank.transfer(
                    2, 1, () -> assertThat(bank.holdOf("account/1").token()).isEqualTo(outer.token()));
            assertThat(isLocked(1)).isTrue();
            assertThat(isLocked(2)).isFalse();
        });

        assertThat(isLocked(1)).isFalse();
    }

    @Test
    void theLossOfAnyLockRollsTheTransferBack() throws Exception {
        Instance one = start();

        assertThatThrownBy(() -> one.bank().transfer(1, 2, () -> {
                    moving(one, 1, 2, 5).run();
                    Hold last = one.bank().holdOf("account/2");
                    CompletableFuture.runAsync(() -> locks.lock("account/2").breakHolds("a test"), threads)
                            .join();
                    last.lost().join();
                }))
                .isInstanceOf(LockLostException.class);

        assertThat(one.balance(1)).isZero();
        assertThat(isLocked(1)).isFalse();
    }

    @Test
    void oneStaleTokenKeepsTheTransferFromRunning() throws Exception {
        Instance one = start();
        one.bank().pay(2, () -> {});
        recordLaterHolder(2);

        assertThatThrownBy(() -> one.bank().transfer(1, 2, AnnotationContract::never))
                .hasStackTraceContaining("StaleTokenException");
    }

    @Test
    void aListInTheNameOfASingleLockIsRefused() throws Exception {
        Bank bank = start().bank();

        assertThatThrownBy(() -> bank.reserveList(List.of(1, 2), AnnotationContract::never))
                .hasMessageContainingAll("attribute all", "reserveList");
        bank.reserveList(1, () -> bank.holdOf("account/1").check());
    }

    private static void never() {
        throw new AssertionError("The method has run.");
    }
}
