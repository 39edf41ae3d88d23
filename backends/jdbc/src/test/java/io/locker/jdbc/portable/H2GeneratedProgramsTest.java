package io.locker.jdbc.portable;

import io.locker.testkit.contract.LockSubject;
import io.locker.testsupport.programs.GeneratedProgramsContract;
import org.junit.jupiter.api.Tag;

/** Generated programs on an H2 server. */
@Tag("slow")
final class H2GeneratedProgramsTest extends GeneratedProgramsContract {
    @Override
    protected LockSubject newSubject() {
        return TestDatabase.h2Server().lockSubject();
    }
}
