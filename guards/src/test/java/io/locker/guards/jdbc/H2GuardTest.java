package io.locker.guards.jdbc;

import org.junit.jupiter.api.Tag;

@Tag("ci")
@Tag("one-java")
class H2GuardTest extends JdbcGuardContract {

    H2GuardTest() {
        super(TestDatabase.H2);
    }
}
