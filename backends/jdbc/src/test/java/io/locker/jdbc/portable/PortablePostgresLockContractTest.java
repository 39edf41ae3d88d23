package io.locker.jdbc.portable;

import io.locker.testkit.contract.LockContract;
import io.locker.testkit.contract.LockSubject;
import io.locker.testkit.contract.RunsReducedContract;
import io.locker.testsupport.ContractVariant;
import org.junit.jupiter.api.Tag;

/** The lock contract on PostgreSQL. */
@RunsReducedContract
@Tag("slow")
@ContractVariant
final class PortablePostgresLockContractTest extends LockContract {
    @Override
    protected LockSubject newSubject() {
        return TestDatabase.postgres().lockSubject();
    }
}
