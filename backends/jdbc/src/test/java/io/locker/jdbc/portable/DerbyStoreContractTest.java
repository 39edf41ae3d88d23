package io.locker.jdbc.portable;

import io.locker.testkit.StoreContract;
import io.locker.testkit.StoreSubject;
import org.junit.jupiter.api.Tag;

/** The store contract on Derby. */
@Tag("slow")
final class DerbyStoreContractTest extends StoreContract {
    @Override
    protected StoreSubject newSubject() {
        return TestDatabase.derby().asStoreSubject();
    }
}
