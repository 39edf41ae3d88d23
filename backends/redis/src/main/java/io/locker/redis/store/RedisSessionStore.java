package io.locker.redis.store;

import io.locker.api.BackendUnavailableException;
import io.locker.redis.address.RedisKeys;
import io.locker.redis.resp.RedisReply;
import io.locker.redis.resp.RedisRequest;
import io.locker.redis.resp.Utf8;
import io.locker.redis.store.RedisGrantPause.Use;
import io.locker.redis.topology.RedisPrimaryConnection;
import io.locker.redis.topology.RedisPrimaryConnection.Repeatability;
import io.locker.spi.StoreSessions;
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

    /** Redis publishes before its replicas confirm, so a client that waits for them must read its grants. */
    private final boolean confirmed;

    /** Sessions of this client, and how long they live after a heartbeat, in milliseconds. */
    private final Map<String, Long> own = new ConcurrentHashMap<>();

    RedisSessionStore(
            RedisConnections connections,
            RedisKeys keys,
            RedisGrantPause pause,
            Duration requestTimeout,
            boolean confirmed) {
        this.pause = pause;
        this.confirmed = confirmed;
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
        // This request is repeatable, so it also detects a connection that the server has closed.
        useLease(timeToLive, Use.OPENED);
        RedisReply said = link.run(
                Repeatability.ONCE, (found, deadline) -> RedisLuaScript.OPEN.run(found.wire(), key, life, deadline));
        if (said.isNumber(0)) {
            throw new IllegalArgumentException("A session id must not be reused. session=" + session.id());
        }
        own.put(session.id(), timeToLive);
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
        Long timeToLive = own.get(session);
        if (timeToLive == null) {
            timeToLive = timeToLive(session);
        }
        boolean alive = timeToLive != null && extend(session, timeToLive, timeout);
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
        own.forEach((session, timeToLive) -> extend(session, timeToLive, requestTimeout));
    }

    private boolean extend(String session, long timeToLive, Duration timeout) {
        List<byte[]> key = List.of(keys.session(session));
        long deadline = heartbeats.deadlineAfter(timeout);
        Heartbeat beat = heartbeats.run(Repeatability.REPEATABLE, timeout, (found, due) -> {
            List<byte[]> life = List.of(number(timeToLive), pause.key(), pause.argument());
            RedisReply said = RedisLuaScript.BEAT.run(found.wire(), key, life, due);
            return new Heartbeat(said.at(0).isNumber(1), pause.readHeartbeat(found, said));
        });
        if (!beat.hasSeenRecord()) {
            // While a cluster moves the slot, the record may be on another node than the session.
            heartbeats.run(Repeatability.REPEATABLE, heartbeats.timeUntil(deadline), (found, due) -> {
                pause.useLease(found, beat.isAlive() ? timeToLive : 0, Use.RENEWED, due);
                return true;
            });
        }
        return beat.isAlive();
    }

    private record Heartbeat(boolean isAlive, boolean hasSeenRecord) {}

    private static byte[] number(long number) {
        return Utf8.bytes(Long.toString(number));
    }

    /** Returns the lease of a session that another client opened; null if the session is dead. */
    private @Nullable Long timeToLive(String session) {
        RedisReply said = link.ask(new RedisRequest("GET").add(keys.session(session)));
        return said.isNothing() ? null : Long.valueOf(said.text().split(" ", 2)[0]);
    }

    @Override
    public void close(String session) {
        Long timeToLive = own.remove(session);
        wakes.forget(session);
        boolean wasAlive =
                link.ask(new RedisRequest("DEL").add(keys.session(session))).isNumber(1);
        // If the session is missing, this may be the client's only request to a server that has forgotten it.
        useLease(wasAlive && timeToLive != null ? timeToLive : 0, Use.CLOSED);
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
