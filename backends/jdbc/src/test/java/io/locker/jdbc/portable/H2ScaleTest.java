package io.locker.jdbc.portable;

import io.locker.testkit.VersionedStoreSubject;
import io.locker.testsupport.versioned.VersionedScaleContract;

final class H2ScaleTest extends VersionedScaleContract {
    @Override
    protected VersionedStoreSubject createSubject() {
        return TestDatabase.h2();
    }
}
