package io.locker.redis.store;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockName;
import io.locker.internal.setup.NotSetUp;
import io.locker.internal.store.BatchingStore;
import io.locker.redis.address.RedisAddress;
import io.locker.redis.address.RedisKeys;
import io.locker.redis.connection.ConnectionOverrides;
import io.locker.redis.connection.RedisConnector;
import io.locker.redis.resp.RedisErrorReplyException;
import io.locker.redis.resp.RedisReply;
import io.locker.redis.resp.RedisRequest;
import io.locker.redis.topology.RedisPrimaryConnection;
import io.locker.redis.topology.RedisPrimaryConnection.Repeatability;
import io.locker.redis.topology.RedisPrimaryFinder;
import io.locker.redis.topology.RedisReplicaAck.Confirmation;
import io.locker.redis.topology.RedisServerInfo;
import io.locker.spi.BackendUri;
import io.locker.spi.Capabilities;
import io.locker.spi.Capability;
import io.locker.spi.LockRecord;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions;
import io.locker.spi.Swap;
import io.locker.spi.SwapResult;
import io.locker.spi.TimeSource;
import io.locker.spi.UncontendedRelease;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Locks in Redis.
 *
 * <p>The client reads the eviction policy and the server's identity from the fields {@code maxmemory_policy} and
 * {@code run_id} of {@code INFO}.
 *
 * <p>A held lock takes about 500 bytes, and a waiter or a session about 150.
 *
 * <p>While a cluster moves the slot of Locker's keys, holders keep their locks, but no client can acquire a free lock.
 */
public final class RedisBackend implements StoreBackend, BatchingStore {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /** More than the document of a lock with the maximum number of claims and waiters. */
    private static final int MAX_DOCUMENT = 64 << 20;

    /** The record of any lock shows a pause. */
    private static final LockName ANY_LOCK = new LockName("locker");

    private static final Duration CONFIRM_WITHIN = Duration.ofSeconds(1);

    private final RedisConnector network;
    private final RedisPrimaryConnection link;
    private final RedisConnections connections;
    private final SentinelWatch sentinels;
    private final RedisRecordStore store;
    private final RedisSessionStore sessions;
    private final Capabilities capabilities;
    private final RedisKeys keys;
    private final String prefix;
    private @Nullable RedisServerInfo firstServer;

    private RedisBackend(RedisAddress location, ConnectionOverrides overrides, Duration timeout, TimeSource time) {
        Confirmation confirmation = confirmation(location.settings(), timeout);
        prefix = location.settings().prefix();
        keys = new RedisKeys(
                location.settings().keyPrefix(), location.settings().prefix());
        network = new RedisConnector(location.tls(), overrides, time);
        RedisPrimaryFinder finder = new RedisPrimaryFinder(location, keys, network, confirmation, time);
        boolean confirmed = confirmation.replicas() > 0;
        connections = new RedisConnections(finder, keys, timeout, time);
        link = connections.requests();
        RedisGrantPause pause =
                new RedisGrantPause(keys, location.settings().maxGrantPause(), connections.wakeUps()::reportDataLoss);
        store = new RedisRecordStore(link, keys, pause, confirmed);
        sessions = new RedisSessionStore(connections, keys, pause, timeout, location.settings());
        sentinels = new SentinelWatch(finder, location.nodes(), time);
        capabilities = new Capabilities(connectOrClose(confirmed), POLL_INTERVAL, MAX_DOCUMENT);
        if (location.primary() != null) {
            sentinels.start(connections, sessions::renewAll);
        }
    }

    /** Opens the backend and checks the server, so that a problem is reported immediately. */
    public static RedisBackend open(
            RedisAddress location, ConnectionOverrides overrides, Duration timeout, TimeSource time) {
        return new RedisBackend(location, overrides, timeout, time);
    }

    /** Limits the wait for replicas to a third of the timeout, because one request may need two confirmations. */
    private static Confirmation confirmation(RedisAddress.Settings settings, Duration timeout) {
        Duration longest = timeout.dividedBy(3);
        Duration within = settings.confirmWithin();
        if (within == null) {
            within = longest.compareTo(CONFIRM_WITHIN) < 0 ? longest : CONFIRM_WITHIN;
        } else if (within.compareTo(longest) > 0) {
            throw new IllegalArgumentException(
                    "The parameter 'waitTimeout' must be at most a third of the request timeout. waitTimeout="
                            + within.toMillis() + "ms requestTimeout=" + timeout.toMillis() + "ms");
        }
        return new Confirmation(settings.replicas(), within);
    }

    /** Connects, or else closes the backend, so that a failed open leaves no threads behind. */
    private Set<Capability> connectOrClose(boolean confirmed) {
        boolean connected = false;
        try {
            Set<Capability> can = connect(confirmed);
            connected = true;
            return can;
        } finally {
            if (!connected) {
                closeConnections();
            }
        }
    }

    private Set<Capability> connect(boolean confirmed) {
        RedisServerInfo server = link.open();
        firstServer = server;
        Set<Capability> can = EnumSet.of(
                Capability.FENCED, Capability.FIFO, Capability.SHARED, Capability.PUSH, Capability.STORE_TIME);
        if (server.writesLog() && waitsForDisk()) {
            can.add(Capability.DURABLE);
        }
        if (confirmed) {
            demandWait();
        }
        return can;
    }

    /**
     * Waits until a server that has just started may grant locks, and returns this backend, or else closes it. The
     * first session would wait too, but that time would count against its lease.
     */
    public RedisBackend whenReady() {
        try {
            sessions.awaitNewServer();
            return this;
        } catch (RuntimeException e) {
            closeConnections();
            throw e;
        }
    }

    /** Returns the server that the backend found when it opened. */
    public RedisServerInfo firstServer() {
        return Objects.requireNonNull(firstServer);
    }

    /** Refuses a prefix without the revision that any write leaves behind, unless a pause shows that it was lost. */
    public void requireUsedBefore(BackendUri address) {
        if (link.ask(new RedisRequest("EXISTS").add(keys.revision())).isNumber(0)
                && !store.read(ANY_LOCK).isPaused()) {
            throw NotSetUp.error("address=" + address + " prefix=" + prefix);
        }
    }

    /** Returns whether Redis syncs each write before it responds; false if it denies CONFIG. */
    private boolean waitsForDisk() {
        // With the second setting, Redis does not wait for the disk while it saves or rewrites its log.
        return isSet("appendfsync", "always") && isSet("no-appendfsync-on-rewrite", "no");
    }

    private boolean isSet(String setting, String value) {
        return link.run(Repeatability.REPEATABLE, (found, deadline) -> {
            try {
                RedisReply reply =
                        new RedisReply(found.wire().ask(new RedisRequest("CONFIG", "GET", setting), deadline));
                return reply.list().size() == 2 && reply.at(1).text().equals(value);
            } catch (RedisErrorReplyException denied) {
                return false;
            }
        });
    }

    private void demandWait() {
        try {
            link.ask(new RedisRequest("WAIT").add(0).add(1));
        } catch (BackendUnavailableException e) {
            if (e.getCause() instanceof RedisErrorReplyException refusal) {
                throw BackendUnavailableException.lasting(
                        "Redis rejected the WAIT command, which the address parameter 'wait' requires. detail="
                                + refusal.said(),
                        e);
            }
            throw e;
        }
    }

    @Override
    public Capabilities capabilities() {
        return capabilities;
    }

    @Override
    public boolean wasReached() {
        return true;
    }

    @Override
    public LockRecord read(LockName name) {
        return store.read(name);
    }

    @Override
    public List<LockRecord> readAll(List<LockName> names) {
        return store.readAll(names);
    }

    @Override
    public LockRecord post(LockName name, List<String> requests, Set<String> wake) {
        return store.post(name, requests, wake);
    }

    @Override
    public SwapResult compareAndSet(Swap swap) {
        return store.compareAndSet(swap);
    }

    @Override
    public SwapResult release(UncontendedRelease release) {
        return store.release(release);
    }

    @Override
    public int maxBatch() {
        return store.maxBatch();
    }

    @Override
    public List<Outcome> writeAll(List<Write> writes) {
        return Outcome.byPosition(store.writeAll(writes), writes.size());
    }

    @Override
    public List<LockName> names(String prefix, String after, int limit) {
        return store.names(prefix, after, limit);
    }

    @Override
    public boolean hasGlobalRevisions() {
        return true;
    }

    @Override
    public void suspend() {
        connections.disconnect();
    }

    @Override
    public StoreSessions sessions() {
        return sessions;
    }

    @Override
    public void close() {
        sessions.close();
        closeConnections();
    }

    private void closeConnections() {
        sentinels.close();
        connections.close();
        network.close();
    }
}
