package io.locker.jdbc.portable;

import io.locker.testkit.VersionedStoreContract;
import io.locker.testkit.VersionedStoreSubject;
import org.junit.jupiter.api.Tag;

/** The contract of versioned stores on HSQLDB. */
@Tag("ci")
final class HsqldbItemContractTest extends VersionedStoreContract {
    @Override
    protected VersionedStoreSubject createSubject() {
        return TestDatabase.hsqldb();
    }
}
