package io.locker.versioned;

import io.locker.api.LockName;
import io.locker.spi.LockRecord;
import io.locker.spi.RecordListing;
import io.locker.spi.VersionedStore;
import io.locker.spi.VersionedStore.Item;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads many locks with few requests, and each of them once. This class is thread-safe.
 *
 * <p>A full listing downloads a lock a second time only if one of its holders or waiters is dead.
 *
 * <p>{@code forEachStatus} uses the records that come with the store's list of keys. {@code inspectAll} and
 * {@code statusOf} read each lock again, because a list from before the call could hide a change that the caller
 * already knows of.
 */
final class LockListing implements RecordListing {
    private static final int MAX_PAGE = 1_000;

    private final StoreClient client;
    private final StoreTime time;
    private final LockRecords records;
    private final SortedScans scans;
    private final SweepCursor samples;

    LockListing(StoreClient client, StoreTime time, LockRecords records) {
        this.client = client;
        this.time = time;
        this.records = records;
        scans = new SortedScans(client);
        samples = new SweepCursor(client, Keys.LOCKS);
    }

    List<LockName> names(String prefix, String after, int limit) {
        return items(prefix, after, limit).stream().map(LockListing::nameOf).toList();
    }

    @Override
    public Map<LockName, LockRecord> page(String prefix, String after, int limit) {
        return recordsOf(items(prefix, after, limit));
    }

    @Override
    public Map<LockName, LockRecord> nextSample() {
        return recordsOf(
                samples.next().stream().filter(item -> isListed(item, "")).toList());
    }

    private List<Item> items(String prefix, String after, int limit) {
        String keyPrefix = Keys.ofLockPrefix(prefix);
        if (keyPrefix.length() > VersionedStore.MAX_KEY_LENGTH) {
            return List.of();
        }
        String from = after.isEmpty() ? "" : Keys.ofLock(after);
        from = from.substring(0, Math.min(from.length(), VersionedStore.MAX_KEY_LENGTH));
        if (!client.store().hasKeyOrder()) {
            return scans.page(prefix, from, limit, item -> isListed(item, prefix));
        }
        List<Item> items = new ArrayList<>();
        long read = 0;
        while (true) {
            // The keys of free locks fill pages too, so the pages grow with the number of those.
            int size = (int) Math.min(MAX_PAGE, limit - items.size() + (read - items.size()));
            List<Item> page = client.list(keyPrefix, from, size, client.newDeadline());
            page.stream()
                    .filter(item -> isListed(item, prefix))
                    .limit(limit - items.size())
                    .forEach(items::add);
            if (items.size() == limit || page.size() < size) {
                return items;
            }
            read += size;
            from = page.get(size - 1).key();
        }
    }

    /** A lock with an unreadable value is listed, so that reading it reports the problem. */
    private static boolean isListed(Item item, String prefix) {
        return Keys.lockOf(item.key())
                        .filter(name -> name.value().startsWith(prefix))
                        .isPresent()
                && !(LockValue.isReadable(item) && LockValue.decode(item).isFree());
    }

    private static LockName nameOf(Item listed) {
        return Keys.lockOf(listed.key()).orElseThrow();
    }

    private Map<LockName, LockRecord> recordsOf(List<Item> items) {
        time.refresh(client.newDeadline());
        long now = time.earliest();
        Map<LockName, LockRecord> result = new LinkedHashMap<>();
        items.forEach(item -> result.put(nameOf(item), LockValue.decode(item).toRecord(now)));
        return result;
    }

    List<LockRecord> readAll(List<LockName> names) {
        time.refresh(client.newDeadline());
        List<String> keys =
                names.stream().map(name -> Keys.ofLock(name.value())).toList();
        Map<String, Optional<Item>> found = BatchReader.read(client, keys);
        long now = time.earliest();
        List<LockRecord> result = new ArrayList<>(names.size());
        for (int i = 0; i < names.size(); i++) {
            String key = keys.get(i);
            result.add(
                    found.containsKey(key)
                            ? found.get(key)
                                    .map(LockValue::decode)
                                    .orElse(LockValue.ABSENT)
                                    .toRecord(now)
                            : records.read(names.get(i)));
        }
        return result;
    }
}
