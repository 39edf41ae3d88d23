package io.locker.guards.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Hold;
import io.locker.guards.jdbc.AnnotationGuard.Database;
import io.locker.memory.MemoryLog;
import io.locker.spi.LogBackend;
import io.locker.spi.PartitionedLog;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import java.lang.System.Logger;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.ResourceBundle;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The clean-up that the annotations start. */
final class DailyCleanUpTest extends JdbcGuardTestBase {
    private static final long DUE = DailyCleanUp.FIRST_AFTER.toNanos();
    private static final long DAY = Duration.ofDays(1).toNanos();
    private static final LockerOptions PATIENT =
            LockerOptions.defaults().withLease(Duration.ofHours(1)).withRequestTimeout(Await.SOON);

    private final Lines log = new Lines(new CopyOnWriteArrayList<>());

    private record Lines(List<String> all) implements Logger {
        @Override
        public String getName() {
            return "test";
        }

        @Override
        public boolean isLoggable(Level level) {
            return true;
        }

        @Override
        public void log(Level level, @Nullable ResourceBundle bundle, String message, @Nullable Throwable thrown) {
            all.add(message);
        }

        @Override
        public void log(Level level, @Nullable ResourceBundle bundle, String format, Object @Nullable ... values) {
            all.add(format);
        }
    }

    DailyCleanUpTest() {
        super(TestDatabase.H2);
    }

    @Test
    void oneCheckADayStartsIt() {
        DailyCleanUp cleanUp = new DailyCleanUp(Database.of(connections), log, 0);

        assertThat(List.of(DUE - 1, DUE, DUE + 1, DUE + DAY - 1, DUE + DAY))
                .map(cleanUp::takeTurn)
                .containsExactly(false, true, false, false, true);
    }

    @Test
    void itRemovesWhatHasBeenUnusedForThirtyDays() throws SQLException {
        write("old", FIVE);
        age("old", Duration.ofDays(31).toSeconds());
        write("recent", SIX);
        age("recent", Duration.ofDays(29).toSeconds());

        try (Connection checked = begin()) {
            assertThat(starts(Database.of(connections), checked, List.of())).isTrue();
        }

        Await.until("the clean-up has ended", () -> !log.all().isEmpty());
        try (Connection connection = connections.getConnection()) {
            assertThat(guard.seen(connection, "old")).isEmpty();
            assertThat(guard.seen(connection, "recent")).contains(SIX);
        }
    }

    @ParameterizedTest
    @CsvSource({"1, true", "2, false"})
    void holdsFromSeveralPartitionsDoNotStartIt(int partitions, boolean starts) throws Exception {
        List<LogBackend> logs = Stream.<LogBackend>generate(() -> new MemoryLog(TimeSource.system()).open())
                .limit(partitions)
                .toList();
        try (Locker locker = Locker.using(PartitionedLog.of(logs), PATIENT);
                Hold hold = locker.lock("a").acquire();
                Connection checked = begin()) {
            assertThat(starts(_ -> {}, checked, List.of(hold))).isEqualTo(starts);
        }
    }

    @Test
    @Tag("ci")
    void aCheckAboveReadCommittedOnPostgresDoesNotStartIt() throws SQLException {
        try (Connection checked = TestDatabase.POSTGRESQL.fresh().getConnection()) {
            checked.setAutoCommit(false);
            for (int level : TestDatabase.POSTGRESQL.levels()) {
                checked.setTransactionIsolation(level);
                assertThat(starts(_ -> {}, checked, List.of()))
                        .as("level %d", level)
                        .isEqualTo(level == Connection.TRANSACTION_READ_COMMITTED);
                checked.rollback();
            }
        }
    }

    private boolean starts(Database database, Connection checked, List<Hold> holds) throws SQLException {
        return new DailyCleanUp(database, log, 0).startIfDue(JdbcGuard.TABLE, Statements.of(checked), holds, DUE);
    }

    @Test
    void aUserWhoMayNotDeleteGetsOneLine() {
        Database denying = _ -> {
            throw new SQLException("permission denied for table locker_guard", "42501");
        };
        DailyCleanUp cleanUp = new DailyCleanUp(denying, log, 0);

        cleanUp.run(JdbcGuard.TABLE);
        cleanUp.run(JdbcGuard.TABLE);

        assertThat(log.all()).singleElement().asString().contains("grant delete");
    }
}
