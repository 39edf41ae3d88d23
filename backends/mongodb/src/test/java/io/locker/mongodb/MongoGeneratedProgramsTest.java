package io.locker.mongodb;

import io.locker.testkit.contract.LockSubject;
import io.locker.testsupport.programs.GeneratedProgramsContract;
import org.junit.jupiter.api.Tag;

/** Generated programs on MongoDB. */
@Tag("slow")
final class MongoGeneratedProgramsTest extends GeneratedProgramsContract {
    @Override
    protected LockSubject newSubject() {
        return MongoTestStore.shared().lockSubject();
    }
}
