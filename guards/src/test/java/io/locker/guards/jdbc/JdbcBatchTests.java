package io.locker.guards.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.api.MultiHold;
import io.locker.guards.Offer;
import io.locker.guards.StaleTokenException;
import io.locker.testkit.Await;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The check of many tokens at once. */
abstract class JdbcBatchTests extends JdbcWaitLimitTests {
    private static final String[] NAMES = {"a", "b", "c", "d", "e"};
    private static final FencingToken HUGE = new FencingToken(Long.MAX_VALUE);

    @AutoClose
    private final Locker locker = Locker.open(
            "memory:" + UUID.randomUUID(),
            LockerOptions.defaults().withLease(Duration.ofHours(1)).withRequestTimeout(Duration.ofMinutes(1)));

    JdbcBatchTests(TestDatabase kind) {
        super(kind);
    }

    private static List<Offer> offers(FencingToken token, String... resources) {
        return Stream.of(resources).map(name -> new Offer(name, token)).toList();
    }

    private void commit(List<Offer> offers) throws SQLException {
        try (Connection connection = begin()) {
            guard.checkWithSnapshot(connection, offers);
            connection.commit();
        }
    }

    private void check(Connection connection, MultiHold holds, boolean checksSnapshot) throws SQLException {
        if (checksSnapshot) {
            guard.checkWithSnapshot(connection, GuardTable.offersOf(holds.holds()));
        } else {
            guard.check(connection, holds);
        }
    }

    private boolean locksRows() {
        return kind != TestDatabase.SQLITE && kind != TestDatabase.HSQLDB;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void newAndKnownRowsGetTheirOwnTokensInAFewStatements(boolean checksSnapshot) throws Exception {
        assertFewStatements(Batch.LARGEST + 10, checksSnapshot);
    }

    @Test
    void aNewAndAKnownRowShareTheStatementsOfOneName() throws Exception {
        assumeTrue(kind == TestDatabase.POSTGRESQL || kind == TestDatabase.MARIADB, "A statement is no round trip.");
        commit(offers(FIVE, "a"));
        List<String> created = new ArrayList<>();
        try (MultiHold holds = locker.all("a", "b").acquire();
                Connection connection = begin()) {
            guard.check(observed(connection, created, false), holds);
        }

        assertThat(created).hasSize(kind == TestDatabase.POSTGRESQL ? 1 : 2);
    }

    @Test
    @Tag("slow")
    void tenThousandNamesTakeAFewStatementsForEachBatch() throws Exception {
        assertFewStatements(10_000, false);
    }

    private void assertFewStatements(int count, boolean checksSnapshot) throws Exception {
        List<String> names =
                IntStream.range(0, count).mapToObj(n -> "ä'{,\"\\?😀" + n).toList();
        commit(IntStream.range(0, count / 2)
                .mapToObj(n -> new Offer(names.get(2 * n), FIVE))
                .toList());
        List<String> created = new ArrayList<>();
        try (MultiHold holds = locker.all(names.toArray(String[]::new)).acquire();
                Connection connection = begin()) {
            check(observed(connection, created, false), holds, checksSnapshot);
            connection.commit();

            assertThat(created).hasSizeLessThanOrEqualTo(8 * (count / Batch.LARGEST + 1));
            for (Hold hold : holds.holds()) {
                assertThat(guard.seen(connection, hold.name())).contains(hold.token());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void oneStaleTokenAmongManyIsRefusedByName(boolean checksSnapshot) throws Exception {
        commit(offers(HUGE, "c", "e"));
        try (MultiHold holds = locker.all(NAMES).acquire();
                Connection connection = begin()) {
            assertThatThrownBy(() -> check(connection, holds, checksSnapshot))
                    .isInstanceOfSatisfying(StaleTokenException.class, refused -> {
                        assertThat(refused.resource()).isEqualTo("c");
                        assertThat(refused.offered()).isEqualTo(holds.token("c"));
                        assertThat(refused.seen()).isEqualTo(HUGE);
                    });
            assertThat(guard.seen(connection, "e")).contains(HUGE);
        }
    }

    @Test
    void newRowsOfABatchObeyTheFloorEvenIfTheWriterCommits() throws Exception {
        TestDatabase.execute(connections, "update locker_guard set token = 7");
        try (Connection connection = begin()) {
            List<Offer> offers = List.of(new Offer("a", SEVEN), new Offer("b", FIVE), new Offer("c", FIVE));

            assertThatThrownBy(() -> guard.checkWithSnapshot(connection, offers))
                    .isInstanceOf(StaleTokenException.class)
                    .hasMessageContainingAll("resource=b", "seen=7");
            connection.commit();
        }
        assertRefused("b", SIX, SEVEN);
        assertRefused("c", SIX, SEVEN);
    }

    @Test
    void knownRowsOfABatchNeedNotObeyTheFloor() throws Exception {
        assumeTrue(kind != TestDatabase.MARIADB && kind != TestDatabase.MYSQL, "Each row obeys the floor.");
        commit(offers(FIVE, "a", "b", "c"));
        TestDatabase.execute(connections, "update locker_guard set token = 7 where resource = ' floor'");

        commit(offers(SIX, "a", "b", "c"));

        assertRefused("c", FIVE, SIX);
    }

    @Test
    void aResourceMayBeOfferedTwice() throws Exception {
        commit(offers(SIX, "a", "b", "c", "b", "a", "a"));

        assertRefused("b", FIVE, SIX);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBatchLocksNoLaterRowWhileItWaitsForAnEarlierOne(boolean isKnown) throws Exception {
        commit(isKnown ? offers(FIVE, "c", "d") : offers(FIVE, "d"));
        try (MultiHold holds = locker.all(NAMES).acquire();
                Connection earlier = begin();
                Connection later = begin()) {
            guard.check(earlier, new Offer("c", FIVE));
            Future<Throwable> check = threads.submit(() -> catchThrowable(() -> guard.check(later, holds)));
            Await.always(Duration.ofMillis(200), "the later check waits", () -> !check.isDone());

            guard.check(earlier, new Offer("d", SIX));
            guard.check(earlier, new Offer("e", SIX));
            earlier.commit();

            assertThat(Await.get(check)).isNull();
            for (Hold hold : holds.holds()) {
                assertThat(guard.seen(later, hold.name())).contains(hold.token());
            }
        }
    }

    @Test
    void aBatchIsRefusedByARowThatWasAddedWhileItWaited() throws Exception {
        try (MultiHold holds = locker.all(NAMES).acquire();
                Connection earlier = begin();
                Connection later = begin()) {
            Statements.of(earlier).update("insert into locker_guard values ('c', ?, 0)", HUGE.value());
            Future<Throwable> check = threads.submit(() -> catchThrowable(() -> guard.check(later, holds)));
            Await.always(Duration.ofMillis(200), "the later check waits", () -> !check.isDone());
            earlier.commit();

            assertThat(Await.get(check)).isInstanceOf(StaleTokenException.class).hasMessageContaining("resource=c");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBatchDoesNotWaitForTheRowsOfOtherResources(boolean checksSnapshot) throws Exception {
        assumeTrue(locksRows(), "A writer locks the whole table.");
        commit(offers(FIVE, "a", "b", "bb", "c", "d"));
        try (MultiHold holds = locker.all(NAMES).acquire(AcquireOptions.within(Duration.ofSeconds(5)));
                Connection other = begin();
                Connection connection = begin()) {
            guard.check(other, new Offer("bb", SIX));

            check(connection, holds, checksSnapshot);

            assertThat(guard.seen(connection, "e")).contains(holds.token("e"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("ci")
    void aBatchStopsWaitingForATransactionThatHangs(boolean isKnown) throws Exception {
        if (isKnown) {
            commit(offers(FIVE, "c", "d", "e"));
        }
        try (MultiHold holds = locker.all(NAMES).acquire(AcquireOptions.within(Duration.ofSeconds(1)));
                Connection hung = begin();
                Connection later = begin()) {
            guard.checkWithSnapshot(hung, offers(FIVE, "c", "d", "e"));

            assertThatThrownBy(() -> guard.check(later, holds))
                    .isInstanceOf(GuardTimeoutException.class)
                    .message()
                    .containsPattern(
                            kind == TestDatabase.POSTGRESQL
                                    ? "resource=c .* session=\\d+"
                                    : "(resource=[ac]|first=[ab] last=e) waited=\\d{3,4}ms");
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 5, 6})
    void aBatchRefusesASnapshotThatMissesAGuardedCommit(long inSnapshot) throws Exception {
        assumeTrue(locksRows() && kind != TestDatabase.DERBY, "The database has no snapshots.");
        if (inSnapshot > 0) {
            commit(offers(new FencingToken(inSnapshot), "x", "c", "y"));
        }
        try (Connection connection = begin()) {
            connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            guard.seen(connection, "a");
            commit(offers(SIX, "x", "c", "y"));

            assertThatThrownBy(() -> guard.checkWithSnapshot(connection, offers(SEVEN, "a", "b", "c", "d")))
                    .isInstanceOf(StaleSnapshotException.class);
        }
    }

    @Test
    void theHoldsOfAnAnnotationAreCheckedTogether() throws Exception {
        TestDatabase.execute(connections, "update locker_guard set token = " + HUGE);
        MultiHold first = locker.all(NAMES).acquire();
        first.close();
        try (MultiHold second = locker.all(NAMES).acquire();
                Connection connection = begin()) {
            guard.checkWithSnapshot(connection, new HoldOffers(second.holds(), null));
            connection.commit();

            assertThatThrownBy(() -> guard.checkWithSnapshot(connection, new HoldOffers(first.holds(), null)))
                    .isInstanceOf(StaleTokenException.class);
        }
    }

    @Test
    void aGuardedDataSourceChecksEachHoldOfAMultiLock() throws Exception {
        commit(offers(HUGE, "e"));
        try (MultiHold holds = locker.all(NAMES).acquire();
                Connection connection = guard.guard(connections, holds).getConnection()) {
            connection.setAutoCommit(false);

            assertThatThrownBy(() -> set(connection, 1)).hasMessageContainingAll("never issued", "resource=e");
        }
    }

    @Test
    void aLockNameNamesTheSameResourceAsItsText() throws Exception {
        write("b", HUGE);
        LockName resource = new LockName("b");
        try (Hold hold = locker.lock("a").acquire();
                Connection plain = begin();
                Connection guarded = guard.guard(connections, resource, hold).getConnection()) {
            guarded.setAutoCommit(false);

            assertThatThrownBy(() -> set(guarded, 1)).isInstanceOf(StaleTokenException.class);
            assertThatThrownBy(() -> guard.check(plain, resource, hold)).isInstanceOf(StaleTokenException.class);
        }
    }
}
