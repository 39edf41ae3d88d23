package io.locker.versioned;

import io.locker.api.LockException;
import io.locker.internal.concurrent.Uninterruptibly;
import io.locker.internal.failure.Backoff;
import io.locker.spi.VersionedStore.Item;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A key beside a lock, with which a client that keeps losing asks the others to wait. Creating it needs no earlier
 * read, so a distant client has the same chance as a near one. A knock only delays writes: no grant depends on it, and
 * so threads that race here can only waste time.
 */
final class Knock {
    private static final long MIN_LIFETIME = 1_000_000_000L;
    private static final int ATTEMPTS_PER_LIFETIME = 8;
    private static final Backoff POLLS = Backoff.ofMillis(50, 200);

    /** A client that still wants a refused swap plans it anew at once. After this time, it has stopped trying. */
    private static final long ABANDONED_AFTER = 50_000_000L;

    /** A version of the key, and when it ends on this client's clock. */
    private record Known(String version, long endsAt) {}

    private final StoreClient client;
    private final StoreTime time;
    private final String lockKey;
    private final BackgroundTask removal;
    private final AtomicInteger changesInProgress = new AtomicInteger();
    private final AtomicReference<@Nullable Known> own = new AtomicReference<>();
    private volatile long abandonedAt;
    private volatile @Nullable Known foreign;

    Knock(StoreClient client, StoreTime time, String lockKey) {
        this.client = client;
        this.time = time;
        this.lockKey = lockKey;
        removal = new BackgroundTask(client.time(), this::removeIfAbandoned);
    }

    boolean isOwn() {
        Known known = own.get();
        return known != null && known.endsAt - client.time().nanos() > 0;
    }

    /** Knocks, and returns false if another client does. */
    boolean place(Deadline deadline) {
        Known old = own.get();
        long lifetime =
                Math.max(MIN_LIFETIME, ATTEMPTS_PER_LIFETIME * client.latency().attempt());
        long endsAt = client.time().nanos() + lifetime;
        ValueHeader value = new ValueHeader(lifetime / 1_000_000, time.exists() ? time.latest() + lifetime / 1_000 : 0);
        Known placed = client.putRetryable(
                        Keys.ofKnock(lockKey), old == null ? null : old.version, value.encode(), deadline)
                .map(version -> new Known(version, endsAt))
                .orElse(null);
        own.set(placed);
        return placed != null;
    }

    /** Keeps this client's knock until {@link #endChange}. */
    void beginChange() {
        changesInProgress.incrementAndGet();
    }

    /** Has this client's knock removed soon, unless another change begins. */
    void endChange() {
        abandonedAt = client.time().nanos() + ABANDONED_AFTER;
        if (changesInProgress.decrementAndGet() == 0 && own.get() != null) {
            removal.schedule(ABANDONED_AFTER);
        }
    }

    private void removeIfAbandoned() {
        if (changesInProgress.get() > 0) {
            return;
        }
        long due = abandonedAt;
        if (due - client.time().nanos() > 0) {
            removal.scheduleAt(due);
        } else {
            remove(client.newDeadline());
        }
    }

    /** Removes this client's knock, if there is one. Never fails. */
    void remove(Deadline deadline) {
        Known known = own.get();
        if (known != null) {
            try {
                client.delete(Keys.ofKnock(lockKey), known.version, deadline);
            } catch (LockException e) {
                // The next client that waits for it, or a sweep, removes it.
            }
            // Only now, so that a client that closes during the deletion does not leave the key behind.
            own.compareAndSet(known, null);
        }
    }

    /** Waits for the end of another client's knock, as far as the call has time. Returns whether there was one. */
    boolean awaitForeign(Deadline deadline) {
        Known first = read(deadline);
        Known current = first;
        for (int polls = 1; current != null && current.equals(first); polls++) {
            long now = client.time().nanos();
            if (current.endsAt - now <= 0) {
                client.delete(Keys.ofKnock(lockKey), current.version, deadline);
                break;
            }
            long spare = client.latency().spareTime(deadline);
            if (spare < POLLS.delay(polls)) {
                break;
            }
            long interval = Math.min(client.latency().knockPollInterval(), Math.min(spare, current.endsAt - now));
            Uninterruptibly.pause(client.time(), Math.max(POLLS.delay(polls), interval));
            current = read(deadline);
        }
        return first != null;
    }

    private @Nullable Known read(Deadline deadline) {
        Item item = client.get(Keys.ofKnock(lockKey), deadline).orElse(null);
        Known known = foreign;
        if (item != null && (known == null || !known.version.equals(item.version()))) {
            ValueHeader value = ValueHeader.decode(item);
            boolean isOver = value.second() != 0 && time.earliest() > value.second();
            long left = isOver ? 0 : TimeUnit.MILLISECONDS.toNanos(value.first());
            known = new Known(item.version(), client.time().nanos() + left);
            foreign = known;
        }
        return item == null ? null : known;
    }
}
