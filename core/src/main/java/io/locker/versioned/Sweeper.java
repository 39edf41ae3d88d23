package io.locker.versioned;

import io.locker.spi.VersionedStore.Item;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Deletes what dead clients have left: expired sessions, and the keys of free locks. It reads one page of each kind a
 * minute, and only while this client has a session, so that an idle client sends nothing.
 */
final class Sweeper {
    private static final long FIRST_DELAY = 5_000_000_000L;
    private static final long INTERVAL = 60_000_000_000L;
    private static final long BUSY_INTERVAL = 1_000_000_000L;

    /** A live client deletes its free locks sooner than this. */
    private static final long ABANDONED_AFTER = 20_000_000_000L;

    private final StoreClient client;
    private final StoreTime time;
    private final SessionWatch watch;
    private final FreeLocks freeLocks;
    private final BooleanSupplier hasSessions;
    private final BackgroundTask task;

    // Only the task uses the following fields.
    private final SweepCursor sessions;
    private final SweepCursor locks;
    private long passBeganAt;
    private boolean isFirst = true;
    private boolean hasMore;

    Sweeper(StoreClient client, StoreTime time, SessionWatch watch, FreeLocks freeLocks, BooleanSupplier hasSessions) {
        this.client = client;
        this.time = time;
        this.watch = watch;
        this.freeLocks = freeLocks;
        this.hasSessions = hasSessions;
        sessions = new SweepCursor(client, Keys.SESSIONS);
        locks = new SweepCursor(client, Keys.LOCKS);
        task = new BackgroundTask(client.time(), this::sweep);
    }

    /** Starts sweeping, which continues until the client has no session. */
    void start() {
        task.schedule(FIRST_DELAY);
    }

    void close() {
        task.close();
    }

    private void sweep() {
        if (!hasSessions.getAsBoolean()) {
            return;
        }
        hasMore = false;
        long pause = INTERVAL;
        try {
            sweepSessions();
            sweepPage(locks, this::deleteIfAbandoned);
            // A new client often replaces one that has just died, whose keys were too recent for the first sweep.
            pause = hasMore ? BUSY_INTERVAL : isFirst ? ABANDONED_AFTER : INTERVAL;
            isFirst = false;
        } finally {
            task.schedule(pause);
        }
    }

    /** The later pages of a scan may show the state at its first page, where a live session had not yet expired. */
    private void sweepSessions() {
        long sentAt = client.time().nanos();
        boolean isCurrent = sessions.isAtStart() || client.store().hasKeyOrder();
        if (isCurrent) {
            passBeganAt = time.earliest();
        }
        sweepPage(
                sessions,
                item -> (isCurrent || ValueHeader.decode(item).second() <= passBeganAt)
                        && watch.deleteIfExpired(item, sentAt, client.newRenewingDeadline()));
    }

    /** Offers each item of the next page for deletion. */
    private void sweepPage(SweepCursor cursor, Predicate<Item> delete) {
        for (Item item : cursor.next()) {
            if (hasSessions.getAsBoolean() && delete.test(item)) {
                hasMore |= !cursor.isAtStart();
            }
        }
    }

    /** Deleting a free lock is safe at any time, so a wrong clock can only waste requests. */
    private boolean deleteIfAbandoned(Item item) {
        LockValue value = LockValue.decode(item);
        return value.isFree()
                && Math.abs(time.timeOfDay() - value.writtenAt()) > ABANDONED_AFTER / 1_000
                && freeLocks.delete(item.key(), item.version(), value.revision(), client.newRenewingDeadline());
    }
}
