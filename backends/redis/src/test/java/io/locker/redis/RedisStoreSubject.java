package io.locker.redis;

import io.locker.spi.StoreBackend;
import io.locker.testkit.Await;
import io.locker.testkit.StoreSubject;
import java.time.Duration;

/** A store in Redis. It uses the server's clock, so a test must wait for time to pass. */
final class RedisStoreSubject implements StoreSubject {
    private final RedisTestStore testStore;

    RedisStoreSubject(RedisTestStore testStore) {
        this.testStore = testStore;
    }

    @Override
    public StoreBackend open() {
        return testStore.open();
    }

    @Override
    public void pass(Duration time) {
        Await.letPass(time);
    }

    @Override
    public void close() {
        testStore.clear();
    }
}
