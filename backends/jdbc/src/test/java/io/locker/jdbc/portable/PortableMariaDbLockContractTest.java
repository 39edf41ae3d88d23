package io.locker.jdbc.portable;

import io.locker.testkit.contract.LockContract;
import io.locker.testkit.contract.LockSubject;
import io.locker.testkit.contract.RunsReducedContract;
import io.locker.testsupport.ContractVariant;
import org.junit.jupiter.api.Tag;

/** The lock contract on MariaDB. */
@RunsReducedContract
@Tag("slow")
@ContractVariant
final class PortableMariaDbLockContractTest extends LockContract {
    @Override
    protected LockSubject newSubject() {
        return TestDatabase.mariaDb().lockSubject();
    }
}
