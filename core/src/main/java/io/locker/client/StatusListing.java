package io.locker.client;

import io.locker.api.LockName;
import io.locker.api.LockStatus;
import io.locker.internal.concurrent.Futures;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Lists the status of locks on a backend that lists only names. It keeps just a few pages in memory. */
final class StatusListing {
    /** On some backends each lock takes a round trip, so several threads read, each a page. */
    private static final int THREADS = 8;

    private static final int PAGE = 100;

    private StatusListing() {}

    /** Passes the locks to the action in the order of their names, on the caller's thread. */
    static void forEach(LockClient client, Executor threads, String prefix, Consumer<LockStatus> action) {
        Queue<CompletableFuture<List<LockStatus>>> reads = new ArrayDeque<>();
        List<LockName> names = client.names(prefix, "", PAGE);
        while (names.size() == PAGE) {
            List<LockName> page = names;
            reads.add(CompletableFuture.supplyAsync(() -> client.statusOf(page), threads));
            if (reads.size() == THREADS) {
                Futures.join(reads.remove()).forEach(action);
            }
            names = client.names(prefix, page.get(PAGE - 1).value(), PAGE);
        }
        reads.add(CompletableFuture.completedFuture(client.statusOf(names)));
        reads.forEach(read -> Futures.join(read).forEach(action));
    }
}
