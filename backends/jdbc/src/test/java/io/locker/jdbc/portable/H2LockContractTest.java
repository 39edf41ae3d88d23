package io.locker.jdbc.portable;

import io.locker.testkit.contract.LockContract;
import io.locker.testkit.contract.LockSubject;
import io.locker.testkit.contract.RunsReducedContract;
import io.locker.testsupport.ContractVariant;
import org.junit.jupiter.api.Tag;

/** The lock contract on H2 in memory. */
@RunsReducedContract
@Tag("slow")
@ContractVariant
final class H2LockContractTest extends LockContract {
    @Override
    protected LockSubject newSubject() {
        return TestDatabase.h2().lockSubject();
    }
}
