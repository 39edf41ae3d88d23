package io.locker.guards.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.locker.guards.Offer;
import io.locker.guards.StaleTokenException;
import java.sql.Connection;
import java.time.Duration;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class PostgresGuardTest extends JdbcGuardContract {
    private static final String WAITERS =
            "select pid from pg_locks where not granted and pg_backend_pid() = any(pg_blocking_pids(pid))";

    PostgresGuardTest() {
        super(TestDatabase.POSTGRESQL);
    }

    @Test
    void aUserWhoMayNotReadTheLocksStillWaitsForAnEarlierHolder() throws Exception {
        TestDatabase.execute(
                connections,
                "create role without_pg_locks",
                "revoke select on pg_locks from public",
                "grant select, insert, update on locker_guard to without_pg_locks");
        write("a", FIVE);
        try (Connection earlier = begin();
                Connection later = begin()) {
            guard.check(earlier, new Offer("a", FIVE));
            Statements.of(later).execute("set role without_pg_locks");

            Throwable failure =
                    catchThrowable(() -> guard.check(later, new Offer("a", SIX), WaitLimit.of(Duration.ZERO)));

            assertThat(failure).isInstanceOf(GuardTimeoutException.class).hasMessageContaining("session=unknown");
        }
    }

    /** Checks would wait behind it, and then meet a floor that has risen since their snapshots. */
    @Test
    void aCleanUpNeverQueuesForTheFloor() throws Exception {
        write("old", FIVE);
        age("old", 100);
        try (Connection open = begin()) {
            guard.check(open, new Offer("new", SIX));
            Future<Integer> removed = threads.submit(
                    new CleanUp(AnnotationGuard.Database.of(connections), JdbcGuard.TABLE, 10, Duration.ZERO)::run);
            while (!removed.isDone()) {
                assertThat(Statements.of(open).query(1, WAITERS)).isEmpty();
            }
            assertThat(removed.get()).isZero();
        }
    }

    @Test
    void aNewRowObeysAFloorThatRoseWhileItsInsertWaited() throws Exception {
        try (Connection adding = begin()) {
            Statements statements = Statements.of(adding);
            statements.execute("insert into locker_guard values ('a', 1, 0)");
            Future<Throwable> check = threads.submit(() -> catchThrowable(() -> write("a", FIVE)));
            while (statements.query(1, WAITERS).isEmpty()) {
                assertThat(check).isNotDone();
            }

            TestDatabase.execute(connections, "update locker_guard set token = 6 where resource = ' floor'");
            adding.rollback();

            assertThat(check.get()).isInstanceOf(StaleTokenException.class);
        }
    }
}
