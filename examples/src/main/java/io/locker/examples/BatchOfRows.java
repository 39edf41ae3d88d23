package io.locker.examples;

import io.locker.Locker;
import io.locker.api.MultiHold;
import java.util.List;
import java.util.function.Consumer;

/** Locks each row of a batch. */
final class BatchOfRows {
    private BatchOfRows() {}

    /** Runs the update while it holds the locks of all rows. */
    static void update(Locker locker, List<Long> ids, Consumer<MultiHold> update) throws InterruptedException {
        // region batch
        String[] names = ids.stream().map(id -> "orders/" + id).toArray(String[]::new);
        try (MultiHold rows = locker.all(names).acquire()) {
            update.accept(rows); // rows.token("orders/42") is the fencing token of one row
        }
        // endregion
    }
}
