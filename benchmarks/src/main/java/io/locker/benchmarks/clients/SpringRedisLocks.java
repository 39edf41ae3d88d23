package io.locker.benchmarks.clients;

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
 * @param shared the locks that are waited for. Once a client has waited, it receives every release in that registry
 */
record SpringRedisLocks(LettuceConnectionFactory connections, RedisLockRegistry registry, RedisLockRegistry shared)
        implements ComparedClient {
    private static final String KEY = "spring-lock";
    private static final String SHARED_KEY = "spring-turn";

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
        return new SpringRedisLocks(
                connections, registry(connections, KEY, lease, type), registry(connections, SHARED_KEY, lease, type));
    }

    private static RedisLockRegistry registry(
            LettuceConnectionFactory connections, String key, Optional<Duration> lease, RedisLockType type) {
        RedisLockRegistry registry = lease.map(time -> new RedisLockRegistry(connections, key, time))
                .orElseGet(() -> new RedisLockRegistry(connections, key));
        registry.setRedisLockType(type);
        return registry;
    }

    @Override
    public ComparedLock lock(String name) {
        return new JavaLock(registry.obtain(name));
    }

    @Override
    public ComparedLock sharedLock(String name) {
        return new JavaLock(shared.obtain(name));
    }

    @Override
    public void close() {
        registry.destroy();
        shared.destroy();
        connections.destroy();
    }
}
