package io.locker.jdbc.mysql;

import io.locker.testkit.contract.LockSubject;
import io.locker.testsupport.programs.GeneratedProgramsContract;
import io.locker.testsupport.server.MariaDbLaunchConfig;
import io.locker.testsupport.server.TestServers;
import org.junit.jupiter.api.Tag;

/** Generated programs on MariaDB. */
@Tag("slow")
final class MariaDbGeneratedProgramsTest extends GeneratedProgramsContract {
    @Override
    protected LockSubject newSubject() {
        return MysqlTestSchema.on(TestServers.shared(new MariaDbLaunchConfig())).lockSubject();
    }
}
