package io.locker.jdbc.postgresql;

import io.locker.testkit.contract.LockSubject;
import io.locker.testsupport.programs.GeneratedProgramsContract;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServers;
import org.junit.jupiter.api.Tag;

/** Generated programs on PostgreSQL. */
@Tag("slow")
final class PostgresGeneratedProgramsTest extends GeneratedProgramsContract {

    @Override
    protected LockSubject newSubject() {
        return new PostgresLockSubject(PostgresTestSchema.usedAgainOn(TestServers.shared(PostgresLaunchConfig.PLAIN)));
    }
}
