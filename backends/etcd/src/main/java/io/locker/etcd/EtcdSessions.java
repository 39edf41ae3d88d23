package io.locker.etcd;

import com.google.protobuf.ByteString;
import io.locker.api.BackendUnavailableException;
import io.locker.etcd.EtcdRequests.KeyRange;
import io.locker.etcd.proto.GrantRequest;
import io.locker.etcd.proto.KeyValue;
import io.locker.etcd.proto.LeaseResponse;
import io.locker.etcd.proto.Operation;
import io.locker.etcd.proto.RangeResponse;
import io.locker.etcd.proto.TxnRequest;
import io.locker.internal.concurrent.BackgroundPool;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.spi.StoreSessions;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.stream.Collectors;

/**
 * Sessions in etcd: each is a lease with one key on it, and lives as long as that key does. A writer wakes a session by
 * putting an {@link EtcdWakeUp} into the key, which the session watches.
 *
 * <p>A session moves to a new etcd lease in each Raft term. A former leader of etcd can revoke leases that its
 * successor is still renewing (etcd#15247). The alternative would be to let waiters wait for one more lease whenever a
 * lease vanishes, but that would double the time to recover from a crash.
 */
final class EtcdSessions implements StoreSessions {
    /** Keeps a transaction small. Sessions beyond that find the change when they poll. */
    private static final int MAX_WAKE_UPS = 256;

    private final EtcdClient client;
    private final String prefix;
    private final TimeSource time;
    private final Map<String, OwnSession> own = new ConcurrentHashMap<>();
    private final ExecutorService watchThread =
            BackgroundPool.bounded(1, Duration.ofMinutes(1), DaemonThreads.factory("locker-etcd-watch"));

    /** A lease that was granted in the given Raft term or later. */
    private record Lease(long id, long seconds, long term) {}

    private record OwnSession(Lease lease, EtcdWatch watch) {}

    EtcdSessions(EtcdClient client, String prefix, TimeSource time) {
        this.client = client;
        this.prefix = prefix;
        this.time = time;
    }

    String key(String session) {
        return prefix.concat(session);
    }

    /** Returns the operations that wake sessions when their transaction commits. */
    List<Operation> wakeUps(String wakeUp, Set<String> sessions) {
        ByteString value = EtcdRequests.bytes(wakeUp);
        List<Operation> puts = new ArrayList<>();
        for (Iterator<String> each = sessions.iterator(); each.hasNext() && puts.size() < MAX_WAKE_UPS; ) {
            puts.add(EtcdRequests.putIfPresent(key(each.next()), value));
        }
        return puts;
    }

    @Override
    public void open(NewSession session, WakeListener listener) {
        long deadline = client.deadline();
        long seconds = session.timeToLive().minusNanos(1).toSeconds() + 1;
        Lease lease = grant(seconds, client.lastTerm(), deadline);
        client.commit(EtcdRequests.txn(List.of(EtcdRequests.putOnLease(key(session.id()), lease.id()))), deadline);
        EtcdWatch watch = new EtcdWatch(client, key(session.id()), listener, watchThread, time);
        own.put(session.id(), new OwnSession(lease, watch));
        long now = time.nanos();
        watch.start(now + Math.min(deadline - now, session.timeToLive().toNanos() / 3));
    }

    /** If the response is lost, the lease has no key and simply expires. */
    private Lease grant(long seconds, long term, long deadline) {
        GrantRequest request = GrantRequest.newBuilder().setSeconds(seconds).build();
        return new Lease(
                client.callIdempotent(EtcdMethods.GRANT, request, deadline).getId(), seconds, term);
    }

    @Override
    public boolean beat(String session) {
        return renew(session, client.deadline());
    }

    @Override
    public boolean beat(String session, Duration timeout) {
        return renew(session, time.nanos() + timeout.toNanos());
    }

    /**
     * Only the client that opened a session keeps it alive. A leader renews a lease without the other members, so the
     * renewal counts only if a linearizable read after it finds the key, in the term in which the lease was granted.
     */
    private boolean renew(String session, long deadline) {
        OwnSession opened = own.get(session);
        if (opened == null) {
            return bury(Set.of(session)).isEmpty();
        }
        Lease lease = opened.lease();
        while (true) {
            LeaseResponse renewed = client.callIdempotent(EtcdMethods.RENEW, EtcdRequests.lease(lease.id()), deadline);
            RangeResponse found = client.range(KeyRange.only(key(session)), deadline);
            if (found.getKvsCount() == 0) {
                forget(session);
                return false;
            }
            KeyValue entry = found.getKvs(0);
            long term = found.getHeader().getRaftTerm();
            boolean counts = renewed.getSeconds() > 0
                    && entry.getLease() == lease.id()
                    && renewed.getHeader().getRaftTerm() == lease.term()
                    && term == lease.term();
            if (counts || moveKey(session, entry.getLease(), grant(lease.seconds(), term, deadline), deadline)) {
                opened.watch().restartIfBehind(entry.getModRevision());
                return true;
            }
        }
    }

    /**
     * Moves the key of a session to a new lease. Before etcd 3.4.31 and 3.5.13, a deposed leader that recovers from a
     * stall revokes the leases that it has not seen renewed (etcd#15247). It does not know those of later terms.
     *
     * @return false if the key is gone, or an earlier attempt has moved it
     */
    private boolean moveKey(String session, long from, Lease to, long deadline) {
        TxnRequest move = EtcdRequests.txn(
                List.of(EtcdRequests.exists(key(session)), EtcdRequests.onLease(key(session), from)),
                List.of(EtcdRequests.putOnLease(key(session), to.id())),
                List.of());
        boolean moved = client.callIdempotent(EtcdMethods.TXN, move, deadline).getSucceeded();
        if (moved) {
            own.computeIfPresent(session, (id, opened) -> new OwnSession(to, opened.watch()));
        }
        return moved;
    }

    @Override
    public void close(String session) {
        forget(session);
        long deadline = client.deadline();
        for (KeyValue found :
                client.range(KeyRange.only(key(session)), deadline).getKvsList()) {
            revoke(found.getLease(), deadline);
        }
    }

    private void revoke(long lease, long deadline) {
        try {
            client.callIdempotent(EtcdMethods.REVOKE, EtcdRequests.lease(lease), deadline);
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
        List<List<KeyRange>> keys = suspects.stream()
                .map(session -> List.of(KeyRange.only(key(session))))
                .toList();
        Set<String> living = client.ranges(keys, client.deadline()).stream()
                .flatMap(List::stream)
                .map(entry -> entry.getKey().toStringUtf8())
                .collect(Collectors.toSet());
        return suspects.stream()
                .filter(session -> !living.contains(key(session)))
                .collect(Collectors.toSet());
    }

    void stopWatching() {
        own.keySet().forEach(this::forget);
        watchThread.shutdown();
    }
}
