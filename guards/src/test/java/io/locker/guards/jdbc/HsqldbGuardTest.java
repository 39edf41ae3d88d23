package io.locker.guards.jdbc;

import org.junit.jupiter.api.Tag;

@Tag("slow")
class HsqldbGuardTest extends JdbcGuardContract {

    HsqldbGuardTest() {
        super(TestDatabase.HSQLDB);
    }
}
