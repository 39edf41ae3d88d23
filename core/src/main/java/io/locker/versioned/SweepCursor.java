package io.locker.versioned;

import io.locker.spi.VersionedStore.Item;
import io.locker.spi.VersionedStore.ScanPage;
import java.util.List;

/** An endless pass over the keys of one kind, one request at a time. Concurrent callers may get the same page. */
final class SweepCursor {
    private static final int PAGE = 100;

    private final StoreClient client;
    private final String kind;
    private volatile String cursor = "";

    SweepCursor(StoreClient client, String kind) {
        this.client = client;
        this.kind = kind;
    }

    boolean isAtStart() {
        return cursor.isEmpty();
    }

    /** Returns the readable items of the next page. The values of other programs and later versions are left alone. */
    List<Item> next() {
        String from = cursor;
        cursor = ""; // A failure may mean that the server no longer accepts the cursor.
        ScanPage page = client.scan(kind, from, PAGE, client.newDeadline());
        cursor = page.cursor();
        return page.items().stream().filter(LockValue::isReadable).toList();
    }
}
