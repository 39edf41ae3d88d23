package io.locker.jdbc.postgresql;

import io.locker.testkit.contract.LockContract;
import io.locker.testkit.contract.LockSubject;
import io.locker.testkit.contract.RunsReducedContract;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServers;
import org.junit.jupiter.api.Tag;

/** The lock contract on PostgreSQL. */
@RunsReducedContract
@Tag("ci")
final class PostgresLockContractTest extends LockContract {

    @Override
    protected LockSubject newSubject() {
        return new PostgresLockSubject(PostgresTestSchema.usedAgainOn(TestServers.shared(PostgresLaunchConfig.PLAIN)));
    }
}
