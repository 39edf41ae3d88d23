package io.locker.benchmarks.peers;

import io.locker.benchmarks.lab.BenchmarkedLock;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiFunction;
import org.redisson.Redisson;
import org.redisson.api.RFencedLock;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

/**
 * Redisson's locks, with the watchdog that renews them.
 *
 * @param client a client with its own settings, except for the lease
 * @param kind which of its locks
 */
record RedissonLocks(RedissonClient client, BiFunction<RedissonClient, String, BenchmarkedLock> kind)
        implements ComparedLocks {

    static RedissonLocks plain(String address, Optional<Duration> lease) {
        return new RedissonLocks(
                client(address, lease), (client, name) -> new BenchmarkedJavaLock(client.getLock(name)));
    }

    static RedissonLocks fair(String address, Optional<Duration> lease) {
        return new RedissonLocks(
                client(address, lease), (client, name) -> new BenchmarkedJavaLock(client.getFairLock(name)));
    }

    static RedissonLocks fenced(String address, Optional<Duration> lease) {
        return new RedissonLocks(client(address, lease), (client, name) -> new Fenced(client.getFencedLock(name)));
    }

    private static RedissonClient client(String address, Optional<Duration> lease) {
        Config config = new Config();
        config.useSingleServer().setAddress(address);
        lease.ifPresent(time -> config.setLockWatchdogTimeout(time.toMillis()));
        return Redisson.create(config);
    }

    @Override
    public BenchmarkedLock lock(String name) {
        return kind.apply(client, name);
    }

    @Override
    public void close() {
        client.shutdown();
    }

    /** Asks for the token with the lock, because that is what such a lock is for. */
    private record Fenced(RFencedLock lock) implements BenchmarkedLock {
        @Override
        public void enter() {
            if (lock.lockAndGetToken() <= 0) {
                throw new IllegalStateException("Redisson returned no fencing token.");
            }
        }

        @Override
        public void leave() {
            RLock plain = lock;
            plain.unlock();
        }
    }
}
