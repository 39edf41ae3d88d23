package io.locker.guards.jdbc;

import org.junit.jupiter.api.Tag;

@Tag("ci")
class PostgresGuardTest extends JdbcGuardContract {

    PostgresGuardTest() {
        super(TestDatabase.POSTGRESQL);
    }
}
