package io.locker.benchmarks.clients;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.redisson.Redisson;
import org.redisson.api.RFencedLock;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import org.redisson.config.SentinelServersConfig;

/**
 * Redisson's locks, with the watchdog that renews them.
 *
 * @param client a client with its own settings, except for the lease
 * @param kind which of its locks
 */
record RedissonLocks(RedissonClient client, BiFunction<RedissonClient, String, ComparedLock> kind)
        implements ComparedClient {

    static RedissonLocks plain(String address, Optional<Duration> lease) {
        return new RedissonLocks(client(address, lease), (client, name) -> new Plain(client.getLock(name)));
    }

    static RedissonLocks fair(String address, Optional<Duration> lease) {
        return new RedissonLocks(client(address, lease), (client, name) -> new Plain(client.getFairLock(name)));
    }

    static RedissonLocks fenced(String address, Optional<Duration> lease) {
        return new RedissonLocks(client(address, lease), (client, name) -> new Fenced(client.getFencedLock(name)));
    }

    private static RedissonClient client(String address, Optional<Duration> lease) {
        Config config = new Config();
        if (address.startsWith("redis-sentinel:")) {
            URI uri = URI.create(address);
            SentinelServersConfig sentinels = config.useSentinelServers().setMasterName(uri.getFragment());
            Stream.of(uri.getAuthority().split(",", -1))
                    .forEach(node -> sentinels.addSentinelAddress("redis://" + node));
        } else {
            config.useSingleServer().setAddress(address);
        }
        lease.ifPresent(time -> config.setLockWatchdogTimeout(time.toMillis()));
        return Redisson.create(config);
    }

    @Override
    public ComparedLock lock(String name) {
        return kind.apply(client, name);
    }

    @Override
    public ComparedLock multiLock(List<String> names) {
        return new JavaLock(
                client.getMultiLock(names.stream().map(client::getLock).toArray(RLock[]::new)));
    }

    @Override
    public void close() {
        client.shutdown();
    }

    private record Plain(RLock lock) implements ComparedLock {
        @Override
        public void acquire() throws InterruptedException {
            lock.lockInterruptibly();
        }

        @Override
        public void release() {
            lock.unlock();
        }

        @Override
        public boolean isValid() {
            return lock.isHeldByCurrentThread();
        }
    }

    /** Asks for the token with the lock, because that is what such a lock is for. */
    private record Fenced(RFencedLock lock) implements ComparedLock {
        @Override
        public void acquire() {
            if (lock.lockAndGetToken() <= 0) {
                throw new IllegalStateException("Redisson returned no fencing token.");
            }
        }

        @Override
        public void release() {
            lock.unlock();
        }
    }
}
