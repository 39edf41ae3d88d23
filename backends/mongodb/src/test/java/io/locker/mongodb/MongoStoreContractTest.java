package io.locker.mongodb;

import io.locker.testkit.StoreContract;
import io.locker.testkit.StoreSubject;
import org.junit.jupiter.api.Tag;

@Tag("slow")
final class MongoStoreContractTest extends StoreContract {
    @Override
    protected StoreSubject newSubject() {
        return MongoTestStore.shared().asStoreSubject();
    }
}
