package io.locker.redis.store;

import io.locker.redis.address.RedisKeys;
import io.locker.redis.topology.RedisPrimaryConnection;
import io.locker.redis.topology.RedisPrimaryFinder;
import io.locker.spi.HostPort;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A client's three connections to the primary: for requests, for heartbeats and for wake-ups. They stay on the same
 * server, and when one of them times out, all are replaced.
 */
final class RedisConnections implements RedisPrimaryConnection.Listener, AutoCloseable {
    private final RedisPrimaryFinder finder;
    private final RedisPrimaryConnection requests;
    private final RedisPrimaryConnection heartbeats;
    private final RedisWakeUps wakeUps;

    RedisConnections(RedisPrimaryFinder finder, RedisKeys keys, Duration timeout, TimeSource time) {
        this.finder = finder;
        wakeUps = new RedisWakeUps(finder, keys, timeout, time);
        requests = new RedisPrimaryConnection(finder, this, timeout, time);
        heartbeats = new RedisPrimaryConnection(finder, this, timeout, time);
    }

    RedisPrimaryConnection requests() {
        return requests;
    }

    RedisPrimaryConnection heartbeats() {
        return heartbeats;
    }

    RedisWakeUps wakeUps() {
        return wakeUps;
    }

    /** Returns the server to which the client is connected, if any. */
    Optional<HostPort> server() {
        return heartbeats.server().or(requests::server);
    }

    /** Connects to a primary that a Sentinel has named. */
    void moveTo(HostPort primary) {
        primaryFound(primary);
        heartbeats.moveTo(primary);
        requests.moveTo(primary);
    }

    @Override
    public void primaryFound(HostPort node) {
        discardIf(other -> !other.equals(node));
    }

    @Override
    public void timedOut(HostPort node) {
        finder.reportSilent(node);
        discardIf(node::equals);
    }

    /** Closes all connections. The next request connects again. */
    void disconnect() {
        discardIf(node -> true);
    }

    private void discardIf(Predicate<HostPort> matches) {
        heartbeats.discardIf(matches);
        requests.discardIf(matches);
        wakeUps.discardIf(matches);
    }

    @Override
    public void close() {
        wakeUps.close();
        requests.close();
        heartbeats.close();
    }
}
