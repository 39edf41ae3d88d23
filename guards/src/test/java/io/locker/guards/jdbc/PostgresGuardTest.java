package io.locker.guards.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.locker.guards.StaleTokenException;
import java.sql.Connection;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class PostgresGuardTest extends JdbcGuardContract {

    PostgresGuardTest() {
        super(TestDatabase.POSTGRESQL);
    }

    @Test
    void aNewRowObeysAFloorThatRoseWhileItsInsertWaited() throws Exception {
        try (Connection adding = begin()) {
            Statements statements = Statements.of(adding);
            statements.execute("insert into locker_guard values ('a', 1, 0)");
            Future<Throwable> check = threads.submit(() -> catchThrowable(() -> write("a", FIVE)));
            String waiters =
                    "select pid from pg_locks where not granted" + " and pg_backend_pid() = any(pg_blocking_pids(pid))";
            while (statements.query(1, waiters).isEmpty()) {
                assertThat(check).isNotDone();
            }

            TestDatabase.execute(connections, "update locker_guard set token = 6 where resource = ' floor'");
            adding.rollback();

            assertThat(check.get()).isInstanceOf(StaleTokenException.class);
        }
    }
}
