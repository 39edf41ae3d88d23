package io.locker.redis.store;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.redis.connection.RedisConnection;
import io.locker.redis.topology.RedisPrimaryFinder;
import io.locker.spi.HostPort;
import io.locker.spi.TimeSource;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Moves a client away from a primary that the Sentinels have replaced. After a planned failover, the old primary takes
 * writes for about ten more seconds. A client that stayed there would go on with its holds while its session expires on
 * the new primary.
 *
 * <p>It has a thread of its own, so that a silent Sentinel delays no heartbeat. It polls, because a Sentinel announces
 * the switch only when all replicas follow the new primary.
 */
final class SentinelWatch implements AutoCloseable {
    private static final long INTERVAL = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long TIMEOUT = TimeUnit.SECONDS.toNanos(1);

    private final RedisPrimaryFinder finder;
    private final List<HostPort> sentinels;
    private final TimeSource time;
    private final Map<HostPort, RedisConnection> connections = new HashMap<>();
    private final CompletableFuture<Boolean> closed = new CompletableFuture<>();

    SentinelWatch(RedisPrimaryFinder finder, List<HostPort> sentinels, TimeSource time) {
        this.finder = finder;
        this.sentinels = new ArrayList<>(sentinels);
        this.time = time;
    }

    /**
     * Begins to watch.
     *
     * @param renew renews the sessions. The new primary has missed their last heartbeats, so it may not wait for the
     *     next
     */
    void start(RedisConnections client, Runnable renew) {
        DaemonThreads.start("locker-redis-sentinels", () -> watch(client, renew));
    }

    private void watch(RedisConnections client, Runnable renew) {
        while (!time.await(time.nanos() + INTERVAL, closed)) {
            try {
                Optional<HostPort> current = client.server();
                if (current.isEmpty()) {
                    // There is no primary to leave, and a suspended client must have no connections.
                    connections.values().forEach(RedisConnection::close);
                }
                current.flatMap(this::successor).ifPresent(primary -> {
                    client.moveTo(primary);
                    renew.run();
                });
            } catch (BackendUnavailableException e) {
                // The next request meets the same failure, and reports it to its caller.
            } catch (RuntimeException e) {
                System.getLogger("io.locker.redis.SentinelWatch")
                        .log(Level.WARNING, "Polling the Sentinels failed with an unexpected error.", e);
            }
        }
    }

    /**
     * Returns the new primary that a Sentinel names, unless any Sentinel still names the current one. A Sentinel with
     * outdated information therefore never leads a client back. The Sentinel that confirms the primary is asked first
     * next time.
     */
    private Optional<HostPort> successor(HostPort primary) {
        Optional<HostPort> successor = Optional.empty();
        for (int at = 0; at < sentinels.size(); at++) {
            try {
                HostPort named = ask(sentinels.get(at));
                if (named.equals(primary)) {
                    Collections.rotate(sentinels, -at);
                    return Optional.empty();
                }
                successor = Optional.of(named);
            } catch (BackendUnavailableException e) {
                // Locks keep working without Sentinels.
            }
        }
        return successor;
    }

    private HostPort ask(HostPort sentinel) {
        long deadline = time.nanos() + TIMEOUT;
        RedisConnection wire = connections.get(sentinel);
        if (wire == null || wire.isBroken()) {
            if (wire != null) {
                wire.close();
            }
            wire = finder.connectToSentinel(sentinel, deadline);
            connections.put(sentinel, wire);
        }
        return finder.askSentinel(wire, sentinel, deadline);
    }

    /** Ends the thread. The connections end with their {@code RedisConnector}. */
    @Override
    public void close() {
        closed.complete(true);
    }
}
