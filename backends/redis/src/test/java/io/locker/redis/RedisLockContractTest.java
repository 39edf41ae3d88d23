package io.locker.redis;

import io.locker.testkit.contract.LockContract;
import io.locker.testkit.contract.LockSubject;
import io.locker.testkit.contract.RunsReducedContract;
import org.junit.jupiter.api.Tag;

/** The lock contract on Redis. */
@RunsReducedContract
@Tag("ci")
final class RedisLockContractTest extends LockContract {

    @Override
    protected LockSubject newSubject() {
        return new RedisLockSubject(RedisTestStore.shared());
    }
}
