package io.locker.versioned;

import io.locker.spi.VersionedStore;
import io.locker.spi.VersionedStore.Item;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Reads many keys of one kind in few requests, at a cost that does not grow with the number of other keys. */
final class BatchReader {
    /** The size of the first range, which shows whether the keys are neighbours. */
    private static final int MIN_RANGE = 8;

    /** A further range is worth its download if more than one in this many items of the last one was wanted. */
    private static final int MAX_SPREAD = 4;

    private BatchReader() {}

    /** Returns what is known about some of the keys: their item, or that they are absent. The caller gets the rest. */
    static Map<String, Optional<Item>> read(StoreClient client, Collection<String> keys) {
        NavigableSet<String> unread = new TreeSet<>(keys);
        Map<String, Optional<Item>> found = new HashMap<>();
        while (unread.size() >= Math.max(1, client.store().minBatch())) {
            Set<String> batch =
                    Set.copyOf(unread.stream().limit(VersionedStore.MAX_BATCH).toList());
            found.putAll(client.getAll(batch, client.newDeadline()));
            unread.removeAll(batch);
        }
        if (client.store().hasKeyOrder()) {
            found.putAll(readRanges(client, unread));
        }
        return found;
    }

    private static Map<String, Optional<Item>> readRanges(StoreClient client, NavigableSet<String> unread) {
        Map<String, Optional<Item>> found = new HashMap<>();
        for (int size = MIN_RANGE; unread.size() >= MIN_RANGE; size = unread.size()) {
            String first = unread.first();
            List<Item> range = client.list(first.substring(0, 1), Keys.before(first), size, client.newDeadline());
            Set<String> covered = range.size() < size
                    ? unread
                    : unread.headSet(range.get(size - 1).key(), true);
            covered.forEach(key -> found.put(key, Optional.empty()));
            range.forEach(item -> found.replace(item.key(), Optional.of(item)));
            if (covered.size() * MAX_SPREAD <= size) {
                break;
            }
            covered.clear();
        }
        return found;
    }
}
