package io.locker.redis;

import io.locker.testkit.contract.StoreLockSubject;
import java.util.List;
import java.util.Optional;

/**
 * The Redis backend under a test's own prefix. Other processes can reach it, and every key is checked for leftovers.
 */
final class RedisLockSubject extends StoreLockSubject {
    private final RedisTestStore testStore;

    RedisLockSubject(RedisTestStore testStore) {
        super(options -> RedisTestStore.open(testStore.uri(), options.requestTimeout()));
        this.testStore = testStore;
    }

    @Override
    public Optional<String> address() {
        return Optional.of(testStore.uri());
    }

    @Override
    public Optional<List<String>> leftovers() {
        return Optional.of(testStore.leftovers());
    }

    @Override
    public void close() {
        testStore.clear();
    }
}
