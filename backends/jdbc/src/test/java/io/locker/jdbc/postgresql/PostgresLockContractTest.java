package io.locker.jdbc.postgresql;

import io.locker.testkit.contract.LockContract;
import io.locker.testkit.contract.LockSubject;
import io.locker.testkit.contract.RunsReducedContract;
import io.locker.testkit.server.PostgresLaunchConfig;
import io.locker.testkit.server.TestServers;

/** The lock contract on PostgreSQL. */
@RunsReducedContract
final class PostgresLockContractTest extends LockContract {

    @Override
    protected LockSubject newSubject() {
        return new PostgresLockSubject(PostgresTestSchema.usedAgainOn(TestServers.shared(PostgresLaunchConfig.PLAIN)));
    }
}
