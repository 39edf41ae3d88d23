package io.locker.dynamodb;

import io.locker.testkit.StoreContract;
import io.locker.testkit.StoreSubject;
import org.junit.jupiter.api.Tag;

@Tag("slow")
final class DynamoDbStoreContractTest extends StoreContract {
    @Override
    protected StoreSubject newSubject() {
        return new DynamoDbTestStore().asStoreSubject();
    }
}
