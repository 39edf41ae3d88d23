package io.locker.mongodb;

import io.locker.testkit.VersionedStoreSubject;
import io.locker.testsupport.versioned.VersionedScaleContract;

final class MongoScaleTest extends VersionedScaleContract {
    @Override
    protected VersionedStoreSubject createSubject() {
        return MongoTestStore.shared();
    }
}
