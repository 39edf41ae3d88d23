package io.locker.jdbc.portable;

import io.locker.testkit.VersionedStoreContract;
import io.locker.testkit.VersionedStoreSubject;
import org.junit.jupiter.api.Tag;

/** The contract of versioned stores on Derby. */
@Tag("slow")
final class DerbyItemContractTest extends VersionedStoreContract {
    @Override
    protected VersionedStoreSubject createSubject() {
        return TestDatabase.derby();
    }
}
