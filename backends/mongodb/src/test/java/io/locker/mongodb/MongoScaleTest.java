package io.locker.mongodb;

import io.locker.testkit.VersionedStoreSubject;
import io.locker.testkit.versioned.VersionedScaleContract;

final class MongoScaleTest extends VersionedScaleContract {
    @Override
    protected VersionedStoreSubject createSubject() {
        return MongoTestStore.shared();
    }
}
