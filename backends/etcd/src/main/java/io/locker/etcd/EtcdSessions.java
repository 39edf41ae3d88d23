package io.locker.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockName;
import io.locker.etcd.EtcdRequests.KeyRange;
import io.locker.spi.StoreSessions;
import io.locker.spi.TimeSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;

/**
 * Sessions in etcd: each is a lease with one key on it, and lives as long as that key does. A writer wakes a session by
 * putting the name of a lock into the key, which the session watches.
 */
final class EtcdSessions implements StoreSessions {
    /** Keeps a transaction small. Sessions beyond that find the change when they poll. */
    private static final int MAX_WAKE_UPS = 256;

    private final EtcdClient client;
    private final String prefix;
    private final TimeSource time;
    private final Map<String, OwnSession> own = new ConcurrentHashMap<>();
    private final ExecutorService watchThread =
            Executors.newSingleThreadExecutor(task -> EtcdHttpTransport.daemon(task, "locker-etcd-watch"));

    private record OwnSession(long lease, EtcdWatch watch) {}

    EtcdSessions(EtcdClient client, String prefix, TimeSource time) {
        this.client = client;
        this.prefix = prefix;
        this.time = time;
    }

    String key(String session) {
        return prefix + session;
    }

    /** Returns the operations that wake sessions when their transaction commits. */
    List<String> wakeUps(LockName name, Set<String> sessions) {
        return sessions.stream()
                .limit(MAX_WAKE_UPS)
                .map(session ->
                        EtcdRequests.putIfPresent(key(session), name.value().getBytes(UTF_8)))
                .toList();
    }

    @Override
    public void open(NewSession session, WakeListener listener) {
        long deadline = client.deadline();
        long seconds = session.timeToLive().minusNanos(1).toSeconds() + 1;
        // A lease whose grant is not answered has no key, and expires.
        long lease = client.callIdempotent("/v3/lease/grant", EtcdRequests.grantLease(seconds), deadline)
                .number("ID");
        EtcdJsonObject unused =
                client.commit(EtcdRequests.txn(List.of(EtcdRequests.putOnLease(key(session.id()), lease))), deadline);
        EtcdWatch watch = new EtcdWatch(client, key(session.id()), listener, watchThread, time);
        own.put(session.id(), new OwnSession(lease, watch));
        long now = time.nanos();
        watch.start(now + Math.min(deadline - now, session.timeToLive().toNanos() / 3));
    }

    /**
     * Only the client that opened a session keeps it alive. A leader renews a lease without the other members, so the
     * renewal counts only if a linearizable read after it finds the key, in the same term.
     */
    @Override
    public boolean beat(String session) {
        OwnSession opened = own.get(session);
        if (opened == null) {
            return bury(Set.of(session)).isEmpty();
        }
        long deadline = client.deadline();
        while (true) {
            EtcdJsonObject renewed =
                    client.callIdempotent("/v3/lease/keepalive", EtcdRequests.lease(opened.lease()), deadline);
            EtcdJsonObject found = client.range(KeyRange.only(key(session)), deadline);
            if (term(renewed) != term(found)) {
                continue;
            }
            if (renewed.number("TTL") <= 0 || !found.has("kvs")) {
                revoke(opened.lease(), deadline);
                forget(session);
                return false;
            }
            opened.watch().restartIfBehind(found.object("kvs").number("mod_revision"));
            return true;
        }
    }

    private static long term(EtcdJsonObject response) {
        return response.object("header").number("raft_term");
    }

    @Override
    public void close(String session) {
        forget(session);
        long deadline = client.deadline();
        for (EtcdJsonObject found :
                client.range(KeyRange.only(key(session)), deadline).list("kvs")) {
            revoke(found.number("lease"), deadline);
        }
    }

    private void revoke(long lease, long deadline) {
        try {
            EtcdJsonObject unused = client.callIdempotent("/v3/lease/revoke", EtcdRequests.lease(lease), deadline);
        } catch (BackendUnavailableException e) {
            if (!(e.getCause() instanceof EtcdException why) || why.kind() != EtcdException.Kind.LEASE_NOT_FOUND) {
                throw e;
            }
        }
    }

    private void forget(String session) {
        OwnSession opened = own.remove(session);
        if (opened != null) {
            opened.watch().stop();
        }
    }

    /** Only reads: etcd deletes the keys of expired leases by itself. */
    @Override
    public Set<String> bury(Set<String> suspects) {
        long deadline = client.deadline();
        List<String> reads = suspects.stream()
                .map(session -> EtcdRequests.get(KeyRange.only(key(session))))
                .toList();
        Set<String> living = new HashSet<>();
        for (List<String> chunk : EtcdRequests.chunks(reads)) {
            EtcdJsonObject found = client.callIdempotent(EtcdClient.TXN, EtcdRequests.txn(chunk), deadline);
            found.rangeResults().forEach(entry -> living.add(entry.text("key")));
        }
        return suspects.stream()
                .filter(session -> !living.contains(key(session)))
                .collect(Collectors.toSet());
    }

    void stopWatching() {
        own.keySet().forEach(this::forget);
        watchThread.shutdown();
    }
}
