package io.locker.dynamodb;

import io.locker.testkit.VersionedStoreSubject;
import io.locker.testkit.versioned.VersionedScaleContract;

final class DynamoDbScaleTest extends VersionedScaleContract {
    @Override
    protected VersionedStoreSubject createSubject() {
        return new DynamoDbTestStore();
    }
}
