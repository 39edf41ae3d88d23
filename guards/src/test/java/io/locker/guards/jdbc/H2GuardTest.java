package io.locker.guards.jdbc;

import org.junit.jupiter.api.Tag;

@Tag("ci")
class H2GuardTest extends JdbcGuardContract {

    H2GuardTest() {
        super(TestDatabase.H2);
    }
}
