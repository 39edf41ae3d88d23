package io.locker.zookeeper;

import static io.locker.zookeeper.ZnodeLayout.ANY_VERSION;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.spi.StoreSessions;
import io.locker.zookeeper.ZooKeeperTxnBatcher.Commit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.data.Stat;

/**
 * Locker's sessions: one znode each, with the lease in milliseconds and the holder. A heartbeat writes it again.
 *
 * <p>ZooKeeper's own session cannot be the lease: servers bound its timeout, and the client renews it whether or not
 * Locker does. So a session is over when its znode has not been written for a lease, and whoever finds that deletes it.
 */
final class ZooKeeperSessions implements StoreSessions {
    private static final Pattern DATA = Pattern.compile("([0-9]{1,15}) .*", Pattern.DOTALL);
    private static final int SWEPT_AT_ONCE = 100;

    private final ZooKeeperConnection connection;
    private final ZooKeeperTxnBatcher transactions;
    private final ZnodeLayout layout;
    private final ZooKeeperWakeUps wakeUps;
    private final Map<String, Op> heartbeats = new ConcurrentHashMap<>();

    ZooKeeperSessions(
            ZooKeeperConnection connection,
            ZooKeeperTxnBatcher transactions,
            ZnodeLayout layout,
            ZooKeeperWakeUps wakeUps) {
        this.connection = connection;
        this.transactions = transactions;
        this.layout = layout;
        this.wakeUps = wakeUps;
    }

    @Override
    public void open(NewSession session, WakeListener listener) {
        long deadline = connection.deadline();
        String path = layout.session(session.id());
        long lease = session.timeToLive().toMillis();
        String data = lease + " " + session.holder();
        // An ephemeral znode must not vanish while its holder relies on it. The leader may not have counted the last
        // heartbeat for its own timeout yet, so that timeout has to cover two leases.
        CreateMode mode = 2 * lease <= connection.client(deadline).getSessionTimeout()
                ? CreateMode.EPHEMERAL
                : CreateMode.PERSISTENT;
        try {
            wakeUps.subscribe(session.id(), listener, deadline);
            if (transactions
                    .commit(List.of(layout.create(path, data, mode)), deadline)
                    .isEmpty()) {
                throw new BackendUnavailableException(
                        "The znode of a new session exists already, or its parent is gone. path=" + path, null);
            }
            heartbeats.put(session.id(), Op.setData(path, data.getBytes(UTF_8), ANY_VERSION));
        } catch (LockException e) {
            forget(session.id());
            throw e;
        }
    }

    /** Only the client that opened a session keeps it alive. */
    @Override
    public boolean beat(String session) {
        Op heartbeat = heartbeats.get(session);
        if (heartbeat == null) {
            return bury(Set.of(session)).isEmpty();
        }
        long deadline = connection.deadline();
        Optional<Commit> commit = transactions.commitIdempotent(List.of(heartbeat), deadline);
        if (commit.isEmpty()) {
            forget(session);
            return false;
        }
        long owner = commit.get().stat(0).getEphemeralOwner();
        if (owner != 0 && owner != connection.client(deadline).getSessionId()) {
            // The znode belongs to an earlier session of ZooKeeper, and may vanish at any moment.
            delete(session, deadline);
            forget(session);
            return false;
        }
        return true;
    }

    @Override
    public void close(String session) {
        forget(session);
        delete(session, connection.deadline());
    }

    private void delete(String session, long deadline) {
        Optional<Commit> unused =
                transactions.commitIdempotent(List.of(Op.delete(layout.session(session), ANY_VERSION)), deadline);
    }

    private void forget(String session) {
        heartbeats.remove(session);
        wakeUps.unsubscribe(session);
    }

    @Override
    public Set<String> bury(Set<String> suspects) {
        if (suspects.isEmpty()) {
            return Set.of();
        }
        long deadline = connection.deadline();
        Commit now = transactions.barrier(deadline);
        List<String> ids = List.copyOf(suspects);
        List<OpResult> znodes = connection.read(
                ids.stream().map(id -> Op.getData(layout.session(id))).toList(), deadline);
        Set<String> dead = new HashSet<>();
        for (int i = 0; i < ids.size(); i++) {
            if (!(znodes.get(i) instanceof OpResult.GetDataResult znode)
                    || deleteIfExpired(layout.session(ids.get(i)), znode, now, deadline)) {
                dead.add(ids.get(i));
            }
        }
        return dead;
    }

    private boolean deleteIfExpired(String path, OpResult.GetDataResult znode, Commit now, long deadline) {
        Stat stat = znode.getStat();
        long lease = leaseMillis(path, ZnodeLayout.text(znode.getData()));
        if (epoch(stat.getMzxid()) != epoch(now.zxid())) {
            // The clocks of two leaders cannot be compared: the lease begins again on that of the present one.
            Optional<Commit> unused = transactions.commitIdempotent(
                    List.of(Op.setData(path, znode.getData(), stat.getVersion())), deadline);
            return false;
        }
        return now.millis() - stat.getMtime() > lease
                && transactions
                        .commitIdempotent(List.of(Op.delete(path, stat.getVersion())), deadline)
                        .isPresent();
    }

    static long leaseMillis(String path, String data) {
        Matcher parts = DATA.matcher(data);
        if (!parts.matches()) {
            throw ZooKeeperErrors.foreignZnode(path);
        }
        return Long.parseLong(parts.group(1));
    }

    private static long epoch(long zxid) {
        return zxid >>> Integer.SIZE;
    }

    /** Deletes expired sessions that nobody asks about because they hold nothing. A client without a session rests. */
    void sweep() {
        if (!heartbeats.isEmpty()) {
            List<String> others = new ArrayList<>(connection.children(layout.sessions(), connection.deadline()));
            others.removeAll(heartbeats.keySet());
            Collections.shuffle(others);
            Set<String> unused = bury(Set.copyOf(others.subList(0, Math.min(others.size(), SWEPT_AT_ONCE))));
        }
    }
}
