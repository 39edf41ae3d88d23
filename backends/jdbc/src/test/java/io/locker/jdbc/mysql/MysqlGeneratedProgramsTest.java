package io.locker.jdbc.mysql;

import io.locker.testkit.contract.LockSubject;
import io.locker.testsupport.programs.GeneratedProgramsContract;
import io.locker.testsupport.server.MysqlLaunchConfig;
import io.locker.testsupport.server.TestServers;
import org.junit.jupiter.api.Tag;

/** Generated programs on MySQL. */
@Tag("slow")
final class MysqlGeneratedProgramsTest extends GeneratedProgramsContract {
    @Override
    protected LockSubject newSubject() {
        return MysqlTestSchema.on(TestServers.shared(new MysqlLaunchConfig())).lockSubject();
    }
}
