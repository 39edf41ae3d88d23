package io.locker.redis;

import io.locker.testkit.contract.LockSubject;
import io.locker.testsupport.programs.GeneratedProgramsContract;
import org.junit.jupiter.api.Tag;

/** Generated programs on Redis. */
@Tag("slow")
final class RedisGeneratedProgramsTest extends GeneratedProgramsContract {

    @Override
    protected LockSubject newSubject() {
        return new RedisLockSubject(RedisTestStore.shared());
    }
}
