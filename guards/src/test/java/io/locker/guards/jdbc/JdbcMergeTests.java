package io.locker.guards.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.MergeBatch;
import io.locker.api.MergePoint;
import io.locker.api.MergedOperation;
import io.locker.api.OutcomeUnknownException;
import io.locker.guards.StaleTokenException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Operations that come more than once, and are applied once. */
abstract class JdbcMergeTests extends JdbcTokensTests {
    private final JdbcMergeGuard merge = new JdbcMergeGuard();

    JdbcMergeTests(TestDatabase kind) {
        super(kind);
    }

    @BeforeEach
    final void makeOutcomes() throws SQLException {
        try (Connection connection = connections.getConnection()) {
            merge.createTables(connection);
            merge.createTables(connection);
        }
    }

    /** Adds each operation to the thing, and tells its sum. */
    private static void add(Connection connection, MergeBatch<Integer, String> batch) throws SQLException {
        long sum = sum(connection);
        for (MergedOperation<Integer, String> one : batch.operations()) {
            if (one.value() < 0) {
                one.fail("below zero");
            } else {
                sum += one.value();
                one.settle("sum\0 \\0 \\- \uD83D\uDE00\n" + sum);
            }
        }
        set(connection, sum);
    }

    private static long sum(Connection connection) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement("select last_token from thing where id = 1");
                ResultSet row = query.executeQuery()) {
            row.next();
            return row.getLong(1);
        }
    }

    private MergePoint.Worker<Integer, String> worker() {
        return merge.worker(connections, JdbcMergeTests::add);
    }

    private static FakeOperation operation(String client, long number, int value) {
        return new FakeOperation(client, number, 1, value);
    }

    private static String told(long sum) {
        return "+sum\0 \\0 \\- \uD83D\uDE00\n" + sum;
    }

    @Test
    void aRepeatedOperationGetsItsStoredOutcome() throws Exception {
        worker().apply(FakeOperation.batch(FIVE, operation("a", 1, 10), operation("b", 1, -1)));
        FakeOperation again = operation("a", 1, 10);
        FakeOperation refused = operation("b", 1, -1);
        FakeOperation fresh = operation("a", 2, 100);

        worker().apply(FakeOperation.batch(SIX, again, refused, fresh));

        assertThat(get()).isEqualTo(110);
        assertThat(again.outcome()).isEqualTo(told(10));
        assertThat(refused.outcome()).isEqualTo("-below zero");
        assertThat(fresh.outcome()).isEqualTo(told(110));
    }

    @Test
    void anAcknowledgedOperationIsForgottenButNotReapplied() throws Exception {
        worker().apply(FakeOperation.batch(FIVE, operation("a", 1, 10), operation("a", 2, 10)));
        worker().apply(FakeOperation.batch(FIVE, new FakeOperation("a", 3, 3, 10)));
        assertThat(remembered()).doesNotContain("1:").contains("3:");

        worker().apply(FakeOperation.batch(SIX, operation("a", 1, 10)));

        assertThat(get()).isEqualTo(30);
    }

    private String remembered() throws SQLException {
        try (Connection connection = connections.getConnection();
                PreparedStatement query = connection.prepareStatement(
                        "select outcomes from " + JdbcMergeGuard.TABLE + " where client = 'a'");
                ResultSet row = query.executeQuery()) {
            return row.next() ? row.getString(1) : "";
        }
    }

    @Test
    void aHolderThatCameTooLateChangesNothing() throws Exception {
        worker().apply(FakeOperation.batch(SIX, operation("a", 1, 10)));

        assertThatThrownBy(() -> worker().apply(FakeOperation.batch(FIVE, operation("b", 1, 10))))
                .isInstanceOf(OutcomeUnknownException.class)
                .hasCauseInstanceOf(StaleTokenException.class);
        assertThat(get()).isEqualTo(10);
    }

    @Test
    void anExceptionInTheWorkRollsTheBatchBack() throws Exception {
        MergePoint.Worker<Integer, String> failing = merge.worker(connections, (connection, batch) -> {
            add(connection, batch);
            throw new IllegalStateException("planned");
        });
        assertThatThrownBy(() -> failing.apply(FakeOperation.batch(FIVE, operation("a", 1, 10), operation("a", 2, 1))))
                .hasMessage("planned");
        assertThat(get()).isZero();

        worker().apply(FakeOperation.batch(FIVE, operation("a", 1, 10)));
        assertThat(get()).isEqualTo(10);
    }

    @Test
    void noLaterHolderAppliesWhatWasReportedAsFailed() throws Exception {
        MergePoint.Worker<Integer, String> failing = merge.worker(connections, (connection, batch) -> {
            throw new IllegalStateException("planned");
        });
        assertThatThrownBy(() -> failing.apply(FakeOperation.batch(FIVE, operation("a", 1, 10))))
                .hasMessage("planned");
        FakeOperation lateCopy = operation("a", 1, 10);

        worker().apply(FakeOperation.batch(SIX, lateCopy));

        assertThat(get()).isZero();
        assertThat(lateCopy.outcome()).startsWith("-").contains("planned");
    }

    @Test
    void aFailureUnderALostHoldIsLeftToTheNextHolder() throws Exception {
        MergePoint.Worker<Integer, String> failing = merge.worker(connections, (connection, batch) -> {
            throw new IllegalStateException("The hold is lost.");
        });
        assertThatThrownBy(() -> failing.apply(FakeOperation.batch(FIVE, false, operation("a", 1, 10))))
                .hasMessage("The hold is lost.");

        worker().apply(FakeOperation.batch(SIX, operation("a", 1, 10)));

        assertThat(get()).isEqualTo(10);
    }

    @Test
    void withoutItsTableTheGuardSaysHowToMakeIt() {
        JdbcMergeGuard unprepared = new JdbcMergeGuard(new JdbcGuard(), "never_created");

        assertThatThrownBy(() -> unprepared
                        .worker(connections, JdbcMergeTests::add)
                        .apply(FakeOperation.batch(FIVE, operation("a", 1, 10))))
                .hasMessageContaining("createTables");
    }

    @Test
    void noEarlierHolderAppliesWhatWasReportedAsFailed() throws Exception {
        MergePoint.Worker<Integer, String> failing = merge.worker(connections, (connection, batch) -> {
            throw new IllegalStateException("planned");
        });
        assertThatThrownBy(() -> failing.apply(FakeOperation.batch(SIX, operation("a", 1, 10))))
                .hasMessage("planned");

        assertThatThrownBy(() -> worker().apply(FakeOperation.batch(FIVE, operation("a", 1, 10))))
                .isInstanceOf(OutcomeUnknownException.class)
                .hasCauseInstanceOf(StaleTokenException.class);
        assertThat(get()).isZero();
    }

    @Test
    void withoutTheDatabaseAnOperationMayHaveBeenApplied() throws Exception {
        worker().apply(FakeOperation.batch(FIVE, operation("a", 1, 10)));

        assertThatThrownBy(() -> merge.worker(refusing(Integer.MAX_VALUE), JdbcMergeTests::add)
                        .apply(FakeOperation.batch(SIX, operation("a", 1, 10))))
                .isInstanceOf(OutcomeUnknownException.class)
                .hasMessageContaining("The connection was refused.");
    }

    @Test
    void aFailureDoesNotHideTheResultOfAnEarlierHolder() throws Exception {
        worker().apply(FakeOperation.batch(FIVE, operation("a", 1, 10)));
        FakeOperation again = operation("a", 1, 10);

        merge.worker(refusing(1), JdbcMergeTests::add).apply(FakeOperation.batch(SIX, again));

        assertThat(again.outcome()).isEqualTo(told(10));
        assertThat(get()).isEqualTo(10);
    }

    /** Refuses the first connections. */
    private DataSource refusing(int refusals) {
        AtomicInteger tries = new AtomicInteger();
        return proxy(DataSource.class, connections, "getConnection", inner -> {
            if (tries.incrementAndGet() > refusals) {
                return inner;
            }
            ((Connection) inner).close();
            throw new SQLException("The connection was refused.", "08001");
        });
    }

    @Test
    void theOutcomeOfACommitWithALostResponseIsLookedUp() throws Exception {
        AtomicInteger commits = new AtomicInteger();
        DataSource lossy = losingAnswers(commits, 1);
        FakeOperation operation = operation("a", 1, 10);

        merge.worker(lossy, JdbcMergeTests::add).apply(FakeOperation.batch(FIVE, operation));

        assertThat(get()).isEqualTo(10);
        assertThat(operation.outcome()).isEqualTo(told(10));
        assertThat(commits).hasValue(2);
    }

    @Test
    void aCommitThatCannotBeLookedUpHasAnUnknownOutcome() throws Exception {
        DataSource lossy = losingAnswers(new AtomicInteger(), Integer.MAX_VALUE);

        assertThatThrownBy(() -> merge.worker(lossy, JdbcMergeTests::add)
                        .apply(FakeOperation.batch(FIVE, operation("a", 1, 10))))
                .isInstanceOf(OutcomeUnknownException.class);
        assertThat(get()).isEqualTo(10);
    }

    @Test
    void aCommitThatTheDatabaseRefusesIsAFailureAndIsNotRepeated() throws Exception {
        AtomicInteger runs = new AtomicInteger();
        AtomicInteger refusals = new AtomicInteger();
        DataSource strict = proxy(
                DataSource.class,
                connections,
                "getConnection",
                inner -> proxy(Connection.class, (Connection) inner, "commit", done -> {
                    if (refusals.get() < runs.get()) {
                        refusals.incrementAndGet();
                        throw new SQLException("over the limit", "P0001");
                    }
                    return done;
                }));
        MergePoint.Worker<Integer, String> worker =
                merge.worker(rollingBack(strict, () -> refusals.get() < runs.get()), (connection, batch) -> {
                    runs.incrementAndGet();
                    add(connection, batch);
                });

        assertThatThrownBy(() -> worker.apply(FakeOperation.batch(FIVE, operation("a", 1, 10))))
                .hasMessage("over the limit");
        assertThat(runs).hasValue(1);
        assertThat(get()).isZero();
    }

    /** Returns connections that roll back before a commit while the condition holds. */
    private static DataSource rollingBack(DataSource target, BooleanSupplier condition) {
        return proxy(
                DataSource.class,
                target,
                "getConnection",
                inner -> Proxy.newProxyInstance(
                        JdbcMergeTests.class.getClassLoader(),
                        new Class<?>[] {Connection.class},
                        (self, method, arguments) -> {
                            if (method.getName().equals("commit") && condition.getAsBoolean()) {
                                ((Connection) inner).rollback();
                            }
                            try {
                                return method.invoke(inner, arguments);
                            } catch (InvocationTargetException e) {
                                throw e.getCause();
                            }
                        }));
    }

    /** Connections that commit, and say that they were cut off meanwhile. */
    private DataSource losingAnswers(AtomicInteger commits, int losses) {
        return proxy(
                DataSource.class,
                connections,
                "getConnection",
                inner -> proxy(Connection.class, (Connection) inner, "commit", done -> {
                    if (commits.incrementAndGet() <= losses) {
                        throw new SQLException("The connection broke.", "08006");
                    }
                    return done;
                }));
    }

    private interface Change {
        Object apply(Object result) throws SQLException;
    }

    @SuppressWarnings("NullAway") // what has no result
    private static <T> T proxy(Class<T> type, T target, String name, Change change) {
        return type.cast(Proxy.newProxyInstance(
                JdbcMergeTests.class.getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> {
                    try {
                        Object result = method.invoke(target, arguments);
                        return method.getName().equals(name) ? change.apply(result) : result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }

    @Test
    void theRowsOfDeadClientsAreBounded() throws Exception {
        worker().apply(FakeOperation.batch(FIVE, operation("a", 1, 10), operation("b", 1, 10)));
        TestDatabase.execute(
                connections, "update " + JdbcMergeGuard.TABLE + " set seen_at = seen_at - 2592001 where client = 'a'");

        worker().apply(FakeOperation.batch(FIVE, operation("b", 2, 10)));
        assertThat(remembered()).isNotEmpty();
        worker().apply(FakeOperation.batch(FIVE, operation("c", 1, 10)));
        assertThat(remembered()).isEmpty();

        assertThat(merge.cleanUp(connections, Duration.ofDays(1))).isZero();
        TestDatabase.execute(connections, "update " + JdbcMergeGuard.TABLE + " set seen_at = 1");
        assertThat(merge.cleanUp(connections, Duration.ofDays(1))).isEqualTo(2);
    }

    @Test
    void whenHoldersAreKilledAtRandomTheSumIsExact() throws Exception {
        TestDatabase.execute(connections, "create table journal (id varchar(100) primary key)");
        long seed = Long.getLong("merge.seed", System.nanoTime());
        KilledMergers mergers = new KilledMergers(merge.worker(connections, KilledMergers::add));

        mergers.run(8, new Random(seed));

        assertThat(mergers.failures).as("-Dmerge.seed=" + seed).isEmpty();
        assertThat(mergers.results).as("-Dmerge.seed=" + seed).doesNotHaveDuplicates();
        assertThat(get()).isEqualTo(KilledMergers.entries(connections)).isGreaterThanOrEqualTo(mergers.results.size());
    }
}
