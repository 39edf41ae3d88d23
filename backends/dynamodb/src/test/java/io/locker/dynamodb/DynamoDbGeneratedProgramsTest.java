package io.locker.dynamodb;

import io.locker.testkit.contract.LockSubject;
import io.locker.testsupport.programs.GeneratedProgramsContract;
import org.junit.jupiter.api.Tag;

/** Generated programs on dynalite. */
@Tag("slow")
final class DynamoDbGeneratedProgramsTest extends GeneratedProgramsContract {
    @Override
    protected LockSubject newSubject() {
        return new DynamoDbTestStore().lockSubject();
    }
}
