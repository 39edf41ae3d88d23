package io.locker.guards.jdbc;

import org.junit.jupiter.api.Tag;

@Tag("slow")
class DerbyGuardTest extends JdbcGuardContract {

    DerbyGuardTest() {
        super(TestDatabase.DERBY);
    }
}
