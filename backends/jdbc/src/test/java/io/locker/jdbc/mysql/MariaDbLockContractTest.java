package io.locker.jdbc.mysql;

import io.locker.testkit.contract.LockContract;
import io.locker.testkit.contract.LockSubject;
import io.locker.testkit.contract.RunsReducedContract;
import io.locker.testsupport.server.MariaDbLaunchConfig;
import io.locker.testsupport.server.TestServers;
import org.junit.jupiter.api.Tag;

/** The lock contract on MariaDB. */
@RunsReducedContract
@Tag("ci")
final class MariaDbLockContractTest extends LockContract {
    @Override
    protected LockSubject newSubject() {
        return MysqlTestSchema.on(TestServers.shared(new MariaDbLaunchConfig())).lockSubject();
    }
}
