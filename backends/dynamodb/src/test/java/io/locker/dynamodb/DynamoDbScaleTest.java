package io.locker.dynamodb;

import io.locker.testkit.VersionedStoreSubject;
import io.locker.testsupport.versioned.VersionedScaleContract;

final class DynamoDbScaleTest extends VersionedScaleContract {
    @Override
    protected VersionedStoreSubject createSubject() {
        return new DynamoDbTestStore();
    }
}
