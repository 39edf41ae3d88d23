package io.locker.versioned;

import io.locker.internal.store.SortedPages;
import io.locker.spi.VersionedStore.Item;
import io.locker.spi.VersionedStore.ScanPage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/** Lists locks in order on a store that scans in another order. This class is thread-safe. */
final class SortedScans {
    private static final int SCAN_PAGE = 200;

    private final StoreClient client;
    private final SortedPages<Item> pages;

    SortedScans(StoreClient client) {
        this.client = client;
        pages = new SortedPages<>(client.time(), Item::key);
    }

    /**
     * Returns the page after a key, for a prefix of the locks' names. All calls with one prefix must have the same
     * {@code isListed}.
     */
    List<Item> page(String prefix, String after, int limit, Predicate<Item> isListed) {
        Predicate<Item> isWanted = isListed.and(item -> item.key().compareTo(after) > 0);
        return pages.page(prefix, after, limit, () -> scan(Keys.ofLockPrefix(prefix), isWanted));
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
}
