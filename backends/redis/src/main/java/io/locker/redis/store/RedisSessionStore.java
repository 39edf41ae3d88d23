package io.locker.redis.store;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.concurrent.Uninterruptibly;
import io.locker.redis.address.RedisAddress;
import io.locker.redis.address.RedisKeys;
import io.locker.redis.resp.RedisReply;
import io.locker.redis.resp.RedisRequest;
import io.locker.redis.resp.Utf8;
import io.locker.redis.store.RedisGrantPause.Use;
import io.locker.redis.topology.RedisPrimaryConnection;
import io.locker.redis.topology.RedisPrimaryConnection.Repeatability;
import io.locker.spi.StoreSessions;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Sessions as keys that expire with their lease. A key is created only once, so a session whose key is gone is
 * permanently dead.
 */
final class RedisSessionStore implements StoreSessions {
    private final RedisPrimaryConnection link;
    private final RedisPrimaryConnection heartbeats;
    private final Duration requestTimeout;
    private final RedisKeys keys;
    private final RedisGrantPause pause;
    private final RedisWakeUps wakes;
    private final NewServerWait newServer;

    /** A client that has had a session tells an emptied server from a new one by itself. */
    private volatile boolean knowsServer;

    /** Redis publishes before its replicas confirm, so a client that waits for them must read its grants. */
    private final boolean confirmed;

    /** The sessions of this client. */
    private final Map<String, Times> own = new ConcurrentHashMap<>();

    /** How long a session lives after a heartbeat, and the lease that it counts as for a pause, in milliseconds. */
    private record Times(long timeToLive, long grantPause) {
        /**
         * Heartbeats that are rarer than the counted lease let its field expire. Such a session is not counted there,
         * because its close would subtract another session.
         */
        boolean isCounted() {
            return grantPause == timeToLive;
        }
    }

    RedisSessionStore(
            RedisConnections connections,
            RedisKeys keys,
            RedisGrantPause pause,
            Duration requestTimeout,
            RedisAddress.Settings settings) {
        this.pause = pause;
        confirmed = settings.replicas() > 0;
        newServer = new NewServerWait(keys, settings.maxGrantPause());
        link = connections.requests();
        heartbeats = connections.heartbeats();
        wakes = connections.wakeUps();
        this.keys = keys;
        this.requestTimeout = requestTimeout;
    }

    @Override
    public void open(NewSession session, WakeListener listener) {
        String wakeKey = confirmed ? null : UUID.randomUUID().toString().replace("-", "");
        // Subscribe first, because a message without a subscriber is lost.
        wakes.listen(session.id(), wakeKey, listener);
        boolean opened = false;
        try {
            record(session, wakeKey);
            opened = true;
        } finally {
            if (!opened) {
                wakes.forget(session.id());
            }
        }
    }

    private void record(NewSession session, @Nullable String wakeKey) {
        long timeToLive = session.timeToLive().toMillis();
        List<byte[]> key = List.of(keys.session(session.id()));
        String about = timeToLive + " " + session.holder() + (wakeKey == null ? "" : "\nwake-key=" + wakeKey);
        List<byte[]> life = List.of(number(timeToLive), Utf8.bytes(about));
        if (own.isEmpty()) {
            // By the first heartbeat, the server may have reached maxclients.
            heartbeats.ask(new RedisRequest("PING"));
        }
        Times times = new Times(timeToLive, session.grantPause().toMillis());
        beginUsingLease(times);
        RedisReply said = link.run(
                Repeatability.ONCE, (found, deadline) -> RedisLuaScript.OPEN.run(found.wire(), key, life, deadline));
        if (said.isNumber(0)) {
            throw new IllegalArgumentException("A session id must not be reused. session=" + session.id());
        }
        own.put(session.id(), times);
    }

    /** Waits while the server {@linkplain NewServerWait may be one that has just lost its data}. */
    void awaitNewServer() {
        Uninterruptibly.pause(
                TimeSource.system(),
                link.run(Repeatability.REPEATABLE, newServer::remaining).toNanos());
    }

    /** The request is repeatable, so it also detects a connection that the server has closed. */
    private void beginUsingLease(Times times) {
        Use use = times.isCounted() ? Use.OPENED : Use.RENEWED;
        Duration wait = link.run(Repeatability.REPEATABLE, (found, deadline) -> {
            Duration remaining = knowsServer ? Duration.ZERO : newServer.remaining(found, deadline);
            if (remaining.isZero()) {
                pause.useLease(found, times.grantPause, use, deadline);
            }
            return remaining;
        });
        if (wait.compareTo(requestTimeout) >= 0) {
            throw new BackendUnavailableException(
                    "Redis has just started without Locker's data, and grants no lock until earlier holders have had"
                            + " time to reconnect; retry. remaining=" + wait.toMillis() + "ms",
                    null);
        }
        if (wait.isPositive()) {
            Uninterruptibly.pause(TimeSource.system(), wait.toNanos());
            useLease(times.grantPause, use);
        }
        knowsServer = true;
    }

    private void useLease(long timeToLive, Use use) {
        link.run(Repeatability.REPEATABLE, (found, deadline) -> {
            pause.useLease(found, timeToLive, use, deadline);
            return true;
        });
    }

    @Override
    public boolean beat(String session) {
        return beat(session, requestTimeout);
    }

    @Override
    public boolean beat(String session, Duration timeout) {
        Times times = own.get(session);
        if (times == null) {
            times = timesOf(session);
        }
        boolean alive = times != null && extend(session, times, timeout);
        link.keepAlive();
        heartbeats.keepAlive();
        if (!alive) {
            own.remove(session);
            wakes.forget(session);
        }
        return alive;
    }

    /** Renews all sessions of this client between their heartbeats. The next heartbeat reports any that is dead. */
    void renewAll() {
        own.forEach((session, times) -> extend(session, times, requestTimeout));
    }

    private boolean extend(String session, Times times, Duration timeout) {
        List<byte[]> key = List.of(keys.session(session));
        long deadline = heartbeats.deadlineAfter(timeout);
        Heartbeat beat = heartbeats.run(Repeatability.REPEATABLE, timeout, (found, due) -> {
            List<byte[]> life =
                    List.of(number(times.timeToLive), pause.key(), number(times.grantPause), pause.argument());
            RedisReply said = RedisLuaScript.BEAT.run(found.wire(), key, life, due);
            return new Heartbeat(said.at(0).isNumber(1), pause.readHeartbeat(found, said));
        });
        if (!beat.hasSeenRecord()) {
            // While a cluster moves the slot, the record may be on another node than the session.
            heartbeats.run(Repeatability.REPEATABLE, heartbeats.timeUntil(deadline), (found, due) -> {
                pause.useLease(found, beat.isAlive() ? times.grantPause : 0, Use.RENEWED, due);
                return true;
            });
        }
        return beat.isAlive();
    }

    private record Heartbeat(boolean isAlive, boolean hasSeenRecord) {}

    private static byte[] number(long number) {
        return Utf8.bytes(Long.toString(number));
    }

    /** Returns the times of a session that another client opened; null if the session is dead. */
    private @Nullable Times timesOf(String session) {
        RedisReply said = link.ask(new RedisRequest("GET").add(keys.session(session)));
        if (said.isNothing()) {
            return null;
        }
        long timeToLive = Long.parseLong(said.text().split(" ", 2)[0]);
        return new Times(timeToLive, timeToLive);
    }

    @Override
    public void close(String session) {
        Times times = own.remove(session);
        wakes.forget(session);
        boolean wasAlive =
                link.ask(new RedisRequest("DEL").add(keys.session(session))).isNumber(1);
        // If the session is missing, this may be the client's only request to a server that has forgotten it.
        useLease(wasAlive && times != null && times.isCounted() ? times.grantPause : 0, Use.CLOSED);
    }

    @Override
    public Set<String> bury(Set<String> suspects) {
        if (suspects.isEmpty()) {
            return Set.of();
        }
        List<String> inOrder = List.copyOf(suspects);
        List<byte[]> all = new ArrayList<>(keys.ofNoLock());
        inOrder.forEach(suspect -> all.add(keys.session(suspect)));
        List<byte[]> arguments = List.of(Utf8.bytes(""), Utf8.bytes("0"));
        RedisReply said = link.run(
                Repeatability.REPEATABLE,
                (found, deadline) -> RedisLuaScript.BURY.run(found.wire(), all, arguments, deadline));
        Set<String> dead = new HashSet<>();
        for (int at = 0; at < said.list().size(); at++) {
            dead.add(inOrder.get((int) said.at(at).number()));
        }
        return dead;
    }

    /** Ends all sessions of this client. */
    void close() {
        for (String session : own.keySet()) {
            try {
                close(session);
            } catch (BackendUnavailableException e) {
                // The session expires by itself, and the client is closed, so there is no caller to notify.
                return;
            }
        }
    }
}
