package io.locker.redis.store;

import io.locker.api.BackendUnavailableException;
import io.locker.redis.address.RedisKeys;
import io.locker.redis.resp.RedisReply;
import io.locker.redis.resp.RedisRequest;
import io.locker.redis.resp.Utf8;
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
    private final RedisWakeUps wakes;

    /** Redis publishes before its replicas confirm, so a client that waits for them must read its grants. */
    private final boolean confirmed;

    /** Sessions of this client, and how long they live after a heartbeat, in milliseconds. */
    private final Map<String, Long> own = new ConcurrentHashMap<>();

    RedisSessionStore(RedisConnections connections, RedisKeys keys, Duration requestTimeout, boolean confirmed) {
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
        // Send a repeatable request first, to detect a connection that the server has closed.
        link.ask(new RedisRequest("PING"));
        RedisReply said = link.run(
                Repeatability.ONCE, (found, deadline) -> RedisLuaScript.OPEN.run(found.wire(), key, life, deadline));
        if (said.isNumber(0)) {
            throw new IllegalArgumentException("A session id must not be reused. session=" + session.id());
        }
        own.put(session.id(), timeToLive);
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
        List<byte[]> life = List.of(number(timeToLive));
        return heartbeats
                .run(
                        Repeatability.REPEATABLE,
                        timeout,
                        (found, deadline) -> RedisLuaScript.BEAT.run(found.wire(), key, life, deadline))
                .isNumber(1);
    }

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
        own.remove(session);
        wakes.forget(session);
        link.ask(new RedisRequest("DEL").add(keys.session(session)));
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
