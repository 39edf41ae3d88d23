package io.locker.jdbc.mysql;

import static io.locker.jdbc.mysql.MysqlStatement.text;

import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.internal.Backoff;
import io.locker.internal.DaemonThreads;
import io.locker.jdbc.connection.ConnectionSource.Purpose;
import io.locker.spi.LockRecord;
import io.locker.spi.StoreSessions.WakeListener;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Delivers wake-ups on one thread, by polling a table, because MySQL has no notifications.
 *
 * <p>A client without a claim does not poll. One that only holds or keeps locks polls ten times a second. One that
 * waits polls fifty times a second, and more often just after a change.
 */
final class MysqlWakeUpPoller {
    private static final long SHORTEST_PAUSE = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long WAITER_PAUSE = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long HOLDER_PAUSE = TimeUnit.MILLISECONDS.toNanos(100);

    /** Another client can remove a claim, so the poller confirms at this interval that one is left. */
    private static final long CONFIRM_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A waiter far back in the queue reads its lock only once in eight intervals. */
    private static final int CONTENDED_INTERVALS = 9;

    /** Removing delivered rows costs a commit, so it is done for this many at once. */
    private static final int MAX_DELIVERED_ROWS = 32;

    private static final Backoff RETRY = Backoff.ofMillis(100, 1_000);

    private final MysqlRequestSender sender;
    private final MysqlSchema schema;
    private final Consumer<LockName> confirm;
    private final long contendedNanos;
    private final ClaimTracker claims = new ClaimTracker();
    private final Map<String, WakeListener> sessions = new ConcurrentHashMap<>();

    /** A session is opened for a claim, so it counts as one until that claim or the first heartbeat. */
    private final Set<String> newSessions = ConcurrentHashMap.newKeySet();

    private final Thread thread = DaemonThreads.create("locker-mysql-wake", this::run);
    private final AtomicBoolean started = new AtomicBoolean();
    private volatile long contendedUntil = System.nanoTime();
    private volatile long changedAt = System.nanoTime();
    private volatile boolean parked;
    private volatile boolean closed;

    /** The rows of the previous poll; confined to the thread. */
    private Set<WakeUp> delivered = Set.of();

    private record WakeUp(String session, String name, long id) {}

    /** Creates a poller; {@code confirm} reads a lock and passes its record to {@link #observe}. */
    MysqlWakeUpPoller(MysqlRequestSender sender, MysqlSchema schema, Duration lookAgain, Consumer<LockName> confirm) {
        this.sender = sender;
        this.schema = schema;
        this.confirm = confirm;
        contendedNanos = Math.max(TimeUnit.SECONDS.toNanos(1), CONTENDED_INTERVALS * lookAgain.toNanos());
    }

    void listen(String session, WakeListener listener) {
        sessions.put(session, listener);
        newSessions.add(session);
        if (started.compareAndSet(false, true)) {
            thread.start();
        }
        LockSupport.unpark(thread);
    }

    void noteHeartbeat(String session) {
        newSessions.remove(session);
    }

    void forget(String session) {
        sessions.remove(session);
        newSessions.remove(session);
    }

    /** Learns from the response to a request that was sent at the given time. */
    void observe(LockName name, LockRecord record, long sentAt) {
        boolean claimed = false;
        for (String session : sessions.keySet()) {
            if (ClaimTracker.mentions(record, session)) {
                claimed = true;
                claims.add(name, System.nanoTime());
                newSessions.remove(session);
            }
        }
        if (!claimed) {
            claims.remove(name, sentAt);
        } else if (parked) {
            LockSupport.unpark(thread);
        }
    }

    /** Records a request that an uncontended holder would not send. Ignored if the client has no claim on the lock. */
    void noteContention(LockName name, boolean changed) {
        if (!claims.names().contains(name)) {
            return;
        }
        long now = System.nanoTime();
        boolean wasCalm = now - contendedUntil >= 0;
        contendedUntil = now + contendedNanos;
        if (changed) {
            changedAt = now;
        }
        if (changed || wasCalm) {
            LockSupport.unpark(thread);
        }
    }

    private void run() {
        int failures = 0;
        long polledAt = System.nanoTime();
        while (!closed) {
            long now = System.nanoTime();
            long wait = polledAt + (failures > 0 ? RETRY.delay(failures) : pause(now)) - now;
            if (wait > 0) {
                LockSupport.parkNanos(this, wait);
                continue;
            }
            try {
                if (isWorthPolling(now)) {
                    poll(failures > 0);
                    claims.unconfirmedSince(now - CONFIRM_NANOS).ifPresent(confirm);
                } else {
                    parkUnlessClaimed();
                }
                failures = 0;
            } catch (LockException e) {
                // Waiters read their locks meanwhile, and those requests report the failure.
                failures++;
            }
            polledAt = System.nanoTime();
        }
    }

    private long pause(long now) {
        return now - contendedUntil < 0
                ? Math.max(SHORTEST_PAUSE, Math.min(WAITER_PAUSE, (now - changedAt) / 4))
                : HOLDER_PAUSE;
    }

    /** A short uncontended hold causes no poll. */
    private boolean isWorthPolling(long now) {
        return !sessions.isEmpty()
                && (!newSessions.isEmpty() || claims.hasClaimFrom(now - contendedUntil < 0 ? now : now - HOLDER_PAUSE));
    }

    private void parkUnlessClaimed() {
        parked = true;
        if (!closed
                && (sessions.isEmpty()
                        || (newSessions.isEmpty() && claims.names().isEmpty()))) {
            LockSupport.park(this);
        }
        parked = false;
    }

    private void poll(boolean afterFailure) {
        Object[] ids = sessions.keySet().toArray();
        if (ids.length == 0) {
            return;
        }
        MysqlStatement query = MysqlStatement.of(
                "select session_id, name, id from " + schema.name("wake") + " where session_id in ("
                        + MysqlStatement.placeholders(ids.length) + ")",
                ids);
        List<WakeUp> rows = schema.repairing(() ->
                sender.ask(Purpose.REQUEST, query, row -> new WakeUp(text(row, 1), text(row, 2), row.getLong(3))));
        rows.stream().filter(row -> !delivered.contains(row)).forEach(this::deliver);
        delivered = Set.copyOf(rows);
        if (afterFailure) {
            sessions.values().forEach(WakeListener::gap);
        }
        if (rows.size() >= MAX_DELIVERED_ROWS) {
            rows.stream()
                    .collect(Collectors.groupingBy(
                            WakeUp::session,
                            Collectors.mapping(row -> Long.toString(row.id()), Collectors.joining(","))))
                    .forEach((session, list) -> sender.ask(
                            Purpose.REQUEST, MysqlStatement.call(schema.name("forget"), session, list), row -> true));
        }
    }

    private void deliver(WakeUp wakeUp) {
        WakeListener listener = sessions.get(wakeUp.session());
        if (listener != null) {
            changedAt = System.nanoTime();
            listener.wake(new LockName(wakeUp.name()));
        }
    }

    void close() {
        closed = true;
        sessions.clear();
        LockSupport.unpark(thread);
    }
}
