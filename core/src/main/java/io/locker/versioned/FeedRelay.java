package io.locker.versioned;

import io.locker.api.LockName;
import io.locker.spi.ChangeFeed;
import io.locker.spi.LockRecord;
import io.locker.spi.StoreSessions.WakeListener;
import io.locker.spi.TimeSource;
import io.locker.spi.VersionedStore.Item;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Turns the notifications of a change feed into the wake-ups of one session. This class is thread-safe.
 *
 * <p>If another client's claim is about to follow a grant, a release that did not wait for it would be refused. So the
 * grant arrives {@linkplain WakeListener#wakeBeforeInbox as if an inbox followed}: the caller has the lock at once, but
 * its next request waits for the next wake-up. A timer repeats the grant if none comes.
 *
 * <p>Some change feeds deliver late, as the one behind MongoDB's router does. Clients then also poll, but still listen
 * to the feed. Without the feed, the backend would lose the capability {@code PUSH}, which programs can require, and
 * which {@code onContended} and kept locks need.
 */
final class FeedRelay implements ChangeFeed.Listener {
    private final String session;
    private final LockRecords records;
    private final TimeSource time;
    private final WakeListener listener;
    private final Map<LockName, LockRecord> awaitingClaim = new ConcurrentHashMap<>();

    FeedRelay(String session, LockRecords records, TimeSource time, WakeListener listener) {
        this.session = session;
        this.records = records;
        this.time = time;
        this.listener = listener;
    }

    @Override
    public void changed(String key) {
        Keys.lockOf(key).ifPresent(listener::wake);
    }

    @Override
    public void written(Item item) {
        Keys.lockOf(item.key()).ifPresent(name -> wake(name, item));
    }

    private void wake(LockName name, Item item) {
        awaitingClaim.remove(name);
        LockRecord record = records.acceptCarried(name, item);
        long wait = record == null ? 0 : records.takeWaitForClaim(name, item, session);
        if (record == null) {
            listener.wake(name);
        } else if (wait == 0) {
            listener.wake(name, record, true);
        } else {
            awaitingClaim.put(name, record);
            listener.wakeBeforeInbox(name, record);
            time.at(time.nanos() + wait, () -> {
                if (awaitingClaim.remove(name, record)) {
                    listener.wake(name, record, true);
                }
            });
        }
    }

    @Override
    public void gap() {
        listener.gap();
    }
}
