package io.locker.zookeeper;

import static io.locker.zookeeper.ZnodeLayout.ANY_VERSION;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.spi.StoreSessions;
import io.locker.zookeeper.LeaderClock.Reading;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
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
 * Locker does. So a session is over when its znode has not been written for a lease, and the client that finds this
 * deletes it. The znode is persistent, so it survives the replacement of the connection.
 *
 * <p>Expiry follows the {@code mtime} of heartbeats. If a client had to watch them for a lease by its own clock, a
 * short {@code locker run --no-wait} would have to stay that long to find a holder dead.
 *
 * <p>A client never uses a znode that it may not have created. If the request that creates a session gets no response,
 * the client deletes that znode and takes a new id.
 */
final class ZooKeeperSessions implements StoreSessions {
    private static final Pattern DATA = Pattern.compile("([0-9]{1,15}) .*", Pattern.DOTALL);
    private static final int SWEPT_AT_ONCE = 100;
    private static final int WRITES_PER_TXN = 100;

    private final ZooKeeperConnection connection;
    private final ZooKeeperTxnBatcher transactions;
    private final ZnodeLayout layout;
    private final ZooKeeperWakeUps wakeUps;
    private final ZooKeeperRoot root;
    private final Map<String, Op> heartbeats = new ConcurrentHashMap<>();

    ZooKeeperSessions(
            ZooKeeperConnection connection,
            ZooKeeperTxnBatcher transactions,
            ZnodeLayout layout,
            ZooKeeperWakeUps wakeUps,
            ZooKeeperRoot root) {
        this.connection = connection;
        this.transactions = transactions;
        this.layout = layout;
        this.wakeUps = wakeUps;
        this.root = root;
    }

    @Override
    public void open(NewSession session, WakeListener listener) {
        String path = layout.session(session.id());
        String data = session.timeToLive().toMillis() + " " + session.holder();
        try {
            root.call(deadline -> {
                wakeUps.subscribe(session.id(), listener, deadline);
                return transactions
                        .commit(List.of(layout.create(path, data, CreateMode.PERSISTENT)), deadline)
                        .orElseThrow(() -> new BackendUnavailableException(
                                "The znode of a new session already exists, or its parent is missing. path=" + path,
                                null));
            });
            heartbeats.put(session.id(), Op.setData(path, data.getBytes(UTF_8), ANY_VERSION));
        } catch (LockException e) {
            forget(session.id());
            throw e;
        }
    }

    @Override
    public boolean beat(String session) {
        return beat(session, connection.requestTimeout());
    }

    /** Only the client that opened a session keeps it alive. */
    @Override
    public boolean beat(String session, Duration timeout) {
        Op heartbeat = heartbeats.get(session);
        if (heartbeat == null) {
            return bury(Set.of(session)).isEmpty();
        }
        try {
            if (transactions
                    .commitImmediately(heartbeat, connection.deadline(timeout))
                    .isPresent()) {
                return true;
            }
        } catch (BackendUnavailableException e) {
            connection.replaceIfSilent(timeout);
            root.checkAgain();
            throw e;
        }
        forget(session);
        root.checkAgain();
        return false;
    }

    @Override
    public void close(String session) {
        forget(session);
        commit(List.of(Op.delete(layout.session(session), ANY_VERSION)), connection.deadline());
    }

    private boolean commit(List<Op> ops, long deadline) {
        return transactions.commitIdempotent(ops, deadline).isPresent();
    }

    private void forget(String session) {
        heartbeats.remove(session);
        wakeUps.unsubscribe(session);
    }

    /**
     * Only reads while all suspects look alive. An expiry is confirmed by a read after a write, never by an estimated
     * time.
     */
    @Override
    public Set<String> bury(Set<String> suspects) {
        if (suspects.isEmpty()) {
            return Set.of();
        }
        return root.call(deadline -> {
            Reading estimate = transactions.refresh(deadline);
            Set<String> doubtful = new HashSet<>(suspects);
            read(suspects, deadline).forEach((id, znode) -> {
                if (dueWrite(id, znode, estimate).isEmpty()) {
                    doubtful.remove(id);
                }
            });
            return doubtful.isEmpty() ? Set.of() : deleteExpired(doubtful, deadline);
        });
    }

    /** Returns the suspects that are gone afterwards. */
    private Set<String> deleteExpired(Set<String> suspects, long deadline) {
        Reading now = transactions.barrier(deadline).time();
        Map<String, OpResult.GetDataResult> existing = read(suspects, deadline);
        List<Op> writes = new ArrayList<>();
        existing.forEach((id, znode) -> dueWrite(id, znode, now).ifPresent(writes::add));
        for (int from = 0; from < writes.size(); from += WRITES_PER_TXN) {
            List<Op> batch = writes.subList(from, Math.min(writes.size(), from + WRITES_PER_TXN));
            if (!commit(batch, deadline) && batch.size() > 1) {
                // A conflict on one session rolled back the others.
                batch.forEach(write -> commit(List.of(write), deadline));
            }
        }
        Set<String> dead = new HashSet<>(suspects);
        dead.removeAll((writes.isEmpty() ? existing : read(existing.keySet(), deadline)).keySet());
        return dead;
    }

    /** Returns the znodes of the sessions that exist. */
    private Map<String, OpResult.GetDataResult> read(Set<String> sessions, long deadline) {
        List<String> ids = List.copyOf(sessions);
        List<OpResult> results = connection.read(
                ids.stream().map(id -> Op.getData(layout.session(id))).toList(), deadline);
        Map<String, OpResult.GetDataResult> existing = new HashMap<>();
        for (int i = 0; i < ids.size(); i++) {
            if (results.get(i) instanceof OpResult.GetDataResult znode) {
                existing.put(ids.get(i), znode);
            }
        }
        return existing;
    }

    /** Returns the write that deletes a session or restarts its lease; empty while the lease is running. */
    private Optional<Op> dueWrite(String session, OpResult.GetDataResult znode, Reading now) {
        String path = layout.session(session);
        Stat stat = znode.getStat();
        long lease = leaseMillis(path, ZnodeLayout.text(znode.getData()));
        if (!now.isComparableTo(stat)) {
            // The lease starts again on the clock of the current leader.
            return Optional.of(Op.setData(path, znode.getData(), stat.getVersion()));
        }
        return now.millis() - stat.getMtime() > lease
                ? Optional.of(Op.delete(path, stat.getVersion()))
                : Optional.empty();
    }

    static long leaseMillis(String path, String data) {
        Matcher parts = DATA.matcher(data);
        if (!parts.matches()) {
            throw ZooKeeperErrors.foreignZnode(path);
        }
        return Long.parseLong(parts.group(1));
    }

    /**
     * Deletes expired sessions that nobody asks about because they hold nothing. A client without a session does not
     * sweep.
     */
    void sweep() {
        if (!heartbeats.isEmpty()) {
            List<String> others = new ArrayList<>(connection.children(layout.sessions(), connection.deadline()));
            others.removeAll(heartbeats.keySet());
            Collections.shuffle(others);
            bury(Set.copyOf(others.subList(0, Math.min(others.size(), SWEPT_AT_ONCE))));
        }
    }
}
