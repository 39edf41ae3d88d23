package io.locker.jdbc.portable;

import io.locker.testkit.StoreContract;
import io.locker.testkit.StoreSubject;
import org.junit.jupiter.api.Tag;

/** The store contract on HSQLDB. */
@Tag("slow")
final class HsqldbStoreContractTest extends StoreContract {
    @Override
    protected StoreSubject newSubject() {
        return TestDatabase.hsqldb().asStoreSubject();
    }
}
