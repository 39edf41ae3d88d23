package io.locker.versioned;

import io.locker.spi.TimeSource;
import io.locker.spi.VersionedStore.Item;
import io.locker.spi.VersionedStore.ScanPage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Lists locks in order on a store that scans in another order. The first page must read all locks, so the rest is kept
 * for the call that continues exactly where that page ended. Any other call scans again. This class is thread-safe.
 */
final class SortedScans {
    private static final int SCAN_PAGE = 200;
    private static final int MAX_KEPT = 8;
    private static final long KEPT_FOR = 30_000_000_000L;

    /** The unread part of a listing. Whoever empties the reference owns the items. */
    private record Rest(String prefix, String after, AtomicReference<@Nullable List<Item>> items) {}

    private final StoreClient client;
    private final Deque<Rest> kept = new ConcurrentLinkedDeque<>();

    SortedScans(StoreClient client) {
        this.client = client;
    }

    /**
     * Returns the page after a key, for a prefix of the locks' names. All calls with one prefix must have the same
     * {@code isListed}.
     */
    List<Item> page(String prefix, String after, int limit, Predicate<Item> isListed) {
        List<Item> items = take(prefix, after);
        if (items == null) {
            items = scan(
                    Keys.ofLockPrefix(prefix), isListed.and(item -> item.key().compareTo(after) > 0));
        }
        if (items.size() < limit) {
            return items;
        }
        keep(new Rest(prefix, items.get(limit - 1).key(), new AtomicReference<>(items.subList(limit, items.size()))));
        return items.subList(0, limit);
    }

    /** Each request has its own timeout, so that no number of locks is too large to list. */
    private List<Item> scan(String keyPrefix, Predicate<Item> isWanted) {
        List<Item> items = new ArrayList<>();
        String cursor = "";
        do {
            ScanPage page = client.scan(keyPrefix, cursor, SCAN_PAGE, client.newDeadline());
            page.items().stream().filter(isWanted).forEach(items::add);
            cursor = page.cursor();
        } while (!cursor.isEmpty());
        items.sort(Comparator.comparing(Item::key));
        return items;
    }

    private @Nullable List<Item> take(String prefix, String after) {
        for (Rest rest : kept) {
            if (rest.prefix.equals(prefix) && rest.after.equals(after)) {
                return remove(rest);
            }
        }
        return null;
    }

    private void keep(Rest rest) {
        kept.addFirst(rest);
        kept.stream().skip(MAX_KEPT).toList().forEach(this::remove);
        TimeSource time = client.time();
        time.at(time.nanos() + KEPT_FOR, () -> remove(rest));
    }

    private @Nullable List<Item> remove(Rest rest) {
        kept.remove(rest);
        return rest.items.getAndSet(null);
    }
}
