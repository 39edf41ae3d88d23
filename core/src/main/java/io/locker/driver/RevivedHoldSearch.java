package io.locker.driver;

import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.spi.LockRecord;
import io.locker.spi.StoreBackend;
import io.locker.statemachine.UnreadableDataException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Searches all locks of a store that has lost writes, and releases again the holds that this client had released. The
 * store may be back at a snapshot of any age, so {@link RecentLocks} does not suffice.
 */
final class RevivedHoldSearch {
    private static final int PAGE = 250;
    private static final long RETRY_NANOS = 1_000_000_000L;

    private final StoreAdapter adapter;
    private final ClientContext client;
    private final StoreBackend store;
    private final AtomicBoolean isDue = new AtomicBoolean();

    RevivedHoldSearch(StoreAdapter adapter, StoreBackend store) {
        this.adapter = adapter;
        client = adapter.client();
        this.store = store;
    }

    /** Starts a search in the background, unless one is about to start. */
    void request() {
        if (isDue.compareAndSet(false, true)) {
            client.threads().request(() -> {
                isDue.set(false);
                searchAfter("");
            });
        }
    }

    private void searchAfter(String last) {
        if (client.isClosed() || !adapter.hasSessions()) {
            return;
        }
        try {
            List<LockName> names = store.names("", last, PAGE);
            List<LockRecord> records = names.isEmpty() ? List.of() : store.readAll(names);
            for (int at = 0; at < names.size(); at++) {
                endRevivedClaims(names.get(at), records.get(at));
            }
            if (names.size() == PAGE) {
                client.threads().request(() -> searchAfter(names.getLast().value()));
            }
        } catch (LockException e) {
            client.requestAfter(RETRY_NANOS, () -> searchAfter(last));
        } catch (RuntimeException | Error e) {
            client.bugs().unavailable("CleanUp", e);
        }
    }

    private void endRevivedClaims(LockName name, LockRecord record) {
        try {
            adapter.endForgottenClaims(
                    name, adapter.decode(name, record).coming().sessions());
        } catch (UnreadableDataException e) {
            // This client has not written that record.
        }
    }
}
