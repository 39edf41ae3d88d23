package io.locker.benchmarks.peers;

import io.locker.benchmarks.lab.BenchmarkedLock;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.integration.redis.util.RedisLockRegistry;
import org.springframework.integration.redis.util.RedisLockRegistry.RedisLockType;

/**
 * Spring Integration's registry of locks in Redis.
 *
 * @param connections what it speaks to Redis through
 * @param registry the locks
 */
record SpringRedisLocks(LettuceConnectionFactory connections, RedisLockRegistry registry) implements ComparedLocks {
    private static final String KEY = "spring-lock";

    /** As it is unless told otherwise: waiters look every 100 ms. */
    static SpringRedisLocks polling(String address, Optional<Duration> lease) {
        return open(address, lease, RedisLockType.SPIN_LOCK);
    }

    /** Waiters of other processes are told. */
    static SpringRedisLocks listening(String address, Optional<Duration> lease) {
        return open(address, lease, RedisLockType.PUB_SUB_LOCK);
    }

    private static SpringRedisLocks open(String address, Optional<Duration> lease, RedisLockType type) {
        URI uri = URI.create(address);
        LettuceConnectionFactory connections = new LettuceConnectionFactory(uri.getHost(), uri.getPort());
        connections.afterPropertiesSet();
        connections.start();
        RedisLockRegistry registry = lease.map(time -> new RedisLockRegistry(connections, KEY, time.toMillis()))
                .orElseGet(() -> new RedisLockRegistry(connections, KEY));
        registry.setRedisLockType(type);
        return new SpringRedisLocks(connections, registry);
    }

    @Override
    public BenchmarkedLock lock(String name) {
        return new BenchmarkedJavaLock(registry.obtain(name));
    }

    @Override
    public void close() {
        registry.destroy();
        connections.destroy();
    }
}
