package io.locker.guards.jdbc;

import org.junit.jupiter.api.Tag;

/** MySQL limits a wait in another way than MariaDB. */
@Tag("slow")
class MysqlGuardTest extends JdbcGuardContract {

    MysqlGuardTest() {
        super(TestDatabase.MYSQL);
    }
}
