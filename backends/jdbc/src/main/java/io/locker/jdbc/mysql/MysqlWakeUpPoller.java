package io.locker.jdbc.mysql;

import io.locker.api.LockName;
import io.locker.internal.failure.Backoff;
import io.locker.jdbc.connection.WakeUpPoller;
import io.locker.jdbc.mysql.WakeUpTable.WakeUp;
import io.locker.spi.LockRecord;
import io.locker.spi.StoreSessions.WakeListener;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Polls a table for wake-ups, because MySQL has no notifications.
 *
 * <p>A client without a claim does not poll. One that only holds or keeps locks polls ten times a second. One that
 * waits polls fifty times a second, and more often just after a change. If it can, it leaves those frequent polls to
 * the server, which saves their round trips.
 *
 * <p>Polling at the server works behind a holder of any release. Waiting for a {@code GET_LOCK} of the previous holder
 * would need no polls, but would keep a connection for each claim, and another for each wait.
 */
final class MysqlWakeUpPoller extends WakeUpPoller {
    private static final long WAITER_PAUSE = TimeUnit.MILLISECONDS.toNanos(20);

    /** Another client can remove a claim, so the poller confirms at this interval that one is left. */
    private static final long CONFIRM_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** For this long after a change, the next one is likely. */
    private static final long BUSY_NANOS = 4 * WAITER_PAUSE;

    private final WakeUpTable table;
    private final Consumer<LockName> confirm;
    private final ClaimTracker claims = new ClaimTracker();

    /** A session is opened for a claim, so it counts as one until that claim or the first heartbeat. */
    private final Set<String> newSessions = ConcurrentHashMap.newKeySet();

    private volatile long changedAt = System.nanoTime();
    private volatile boolean parked;

    /** Whether the previous poll found no reason for a query; confined to the thread. */
    private boolean isPollSkipped;

    /** Creates a poller; {@code confirm} reads a lock and passes its record to {@link #observe}. */
    MysqlWakeUpPoller(MysqlRequestSender sender, MysqlSchema schema, Duration lookAgain, Consumer<LockName> confirm) {
        super("locker-mysql-wake", Backoff.ofMillis(100, 1_000), lookAgain);
        table = new WakeUpTable(sender, schema);
        this.confirm = confirm;
    }

    @Override
    public void listen(String session, WakeListener listener) {
        newSessions.add(session);
        super.listen(session, listener);
    }

    void noteHeartbeat(String session) {
        newSessions.remove(session);
    }

    @Override
    public void forget(String session) {
        super.forget(session);
        newSessions.remove(session);
    }

    /** Learns from the response to a request that was sent at the given time. */
    void observe(LockName name, LockRecord record, long sentAt) {
        boolean claimed = false;
        for (String session : sessions()) {
            if (ClaimTracker.mentions(record, session)) {
                claimed = true;
                claims.add(name, System.nanoTime());
                newSessions.remove(session);
            }
        }
        if (!claimed) {
            claims.remove(name, sentAt);
        } else if (parked) {
            signal();
        }
    }

    /** Records a request that an uncontended holder would not send. Ignored if the client has no claim on the lock. */
    void noteContention(LockName name, boolean changed) {
        if (!claims.names().contains(name)) {
            return;
        }
        markActive();
        if (changed) {
            changedAt = System.nanoTime();
            signal();
        }
    }

    @Override
    protected long pause(long now) {
        parked = isPollSkipped; // first, so that a claim that arrives meanwhile signals the thread
        if (isPollSkipped && newSessions.isEmpty() && claims.names().isEmpty()) {
            return Long.MAX_VALUE;
        }
        parked = false;
        if (waitsAtServer(now)) {
            return SHORTEST_PAUSE;
        }
        return isActive(now) ? Math.clamp((now - changedAt) / 4, SHORTEST_PAUSE, WAITER_PAUSE) : INACTIVE_PAUSE;
    }

    /** A short uncontended hold causes no query. */
    @Override
    protected void poll() {
        long now = System.nanoTime();
        isPollSkipped = newSessions.isEmpty() && !claims.hasClaimFrom(isActive(now) ? now : now - INACTIVE_PAUSE);
        if (!isPollSkipped) {
            query(now);
            claims.unconfirmedSince(now - CONFIRM_NANOS).ifPresent(confirm);
        }
    }

    private boolean waitsAtServer(long now) {
        return isActive(now) && now - changedAt < BUSY_NANOS && sessions().size() == 1 && table.canAwait();
    }

    private void query(long now) {
        List<String> ids = List.copyOf(sessions());
        if (ids.isEmpty()) {
            return;
        }
        List<WakeUp> fresh =
                waitsAtServer(now) ? table.await(ids.getFirst(), Math.max(0, now - changedAt)) : table.read(ids);
        fresh.forEach(this::deliver);
        table.trim();
    }

    private void deliver(WakeUp wakeUp) {
        changedAt = System.nanoTime();
        LockName name = new LockName(wakeUp.name());
        LockRecord written = wakeUp.written();
        if (written == null) {
            wake(wakeUp.session(), name);
        } else {
            noteContention(name, false);
            wake(wakeUp.session(), name, written);
        }
    }
}
