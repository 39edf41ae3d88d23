package io.locker.jdbc.mysql;

import io.locker.testkit.contract.LockContract;
import io.locker.testkit.contract.LockSubject;
import io.locker.testkit.contract.RunsReducedContract;
import io.locker.testsupport.ContractVariant;
import io.locker.testsupport.server.MysqlLaunchConfig;
import io.locker.testsupport.server.TestServers;
import org.junit.jupiter.api.Tag;

/** The lock contract on MySQL. */
@RunsReducedContract
@Tag("slow")
@ContractVariant
final class MysqlLockContractTest extends LockContract {
    @Override
    protected LockSubject newSubject() {
        return MysqlTestSchema.on(TestServers.shared(new MysqlLaunchConfig())).lockSubject();
    }
}
