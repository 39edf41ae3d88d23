package io.locker.etcd;

import io.locker.api.OutcomeUnknownException;
import io.locker.etcd.proto.Operation;
import io.locker.etcd.proto.OperationResult;
import io.locker.etcd.proto.TxnRequest;
import io.locker.etcd.proto.TxnResponse;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Commits transactions. Those that threads submit while a request is under way go into the next request together, each
 * nested with its own compares and its own result. Only one request is in flight, because more would make the batches
 * smaller, and a request costs far more than a transaction in it.
 *
 * <p>The thread that has waited longest sends. Its deadline is the earliest, so no thread waits past its own.
 */
final class EtcdTxnBatcher {
    private static final int MAX_BATCH_BYTES = 200_000;

    private final EtcdClient client;
    private final String batchKey;
    private final ReentrantLock lock = new ReentrantLock();

    /** The pending transactions; the first one is being sent. */
    private final Set<Pending> queue = new LinkedHashSet<>();

    /** The response to one transaction, and the revision of what it wrote. */
    record Commit(TxnResponse response, long revision) {}

    private static final class Pending {
        private final TxnRequest txn;
        private final Set<String> keys;
        private final CompletableFuture<Boolean> mustSend = new CompletableFuture<>();
        private volatile @Nullable Commit commit;
        private volatile @Nullable RuntimeException failure;

        Pending(TxnRequest txn, Set<String> keys) {
            this.txn = txn;
            this.keys = keys;
        }
    }

    EtcdTxnBatcher(EtcdClient client, String batchKey) {
        this.client = client;
        this.batchKey = batchKey;
    }

    /**
     * Commits as {@link EtcdClient#commit} does.
     *
     * @param keys what the transaction changes. Two with a key in common never share a request, because etcd evaluates
     *     all compares before the first write
     */
    Commit commit(TxnRequest txn, Set<String> keys, long deadline) {
        Pending own = new Pending(txn, keys);
        changeQueue(() -> queue.add(own));
        if (own.mustSend.join()) {
            List<Pending> batch = nextBatch();
            try {
                send(batch, deadline);
            } catch (RuntimeException e) {
                batch.forEach(each -> each.failure = e);
            } finally {
                batch.forEach(each -> each.mustSend.complete(false));
                changeQueue(() -> batch.forEach(queue::remove));
            }
        }
        Commit commit = own.commit;
        if (commit == null) {
            RuntimeException failure = own.failure;
            throw failure != null
                    ? failure
                    : new OutcomeUnknownException(
                            "The response from etcd does not contain the result of the write.", null);
        }
        return commit;
    }

    private void changeQueue(Runnable change) {
        lock.lock();
        try {
            change.run();
            if (!queue.isEmpty()) {
                queue.iterator().next().mustSend.complete(true);
            }
        } finally {
            lock.unlock();
        }
    }

    private List<Pending> nextBatch() {
        lock.lock();
        try {
            List<Pending> batch = new ArrayList<>();
            Set<String> keys = new HashSet<>();
            int bytes = 0;
            for (Pending next : queue) {
                boolean fits = bytes + next.txn.getSerializedSize() <= MAX_BATCH_BYTES
                        && Collections.disjoint(keys, next.keys);
                if (batch.isEmpty() || fits) {
                    batch.add(next);
                    keys.addAll(next.keys);
                    bytes += next.txn.getSerializedSize();
                }
                if (batch.size() == EtcdRequests.MAX_OPERATIONS) {
                    break;
                }
            }
            return batch;
        } finally {
            lock.unlock();
        }
    }

    private void send(List<Pending> batch, long deadline) {
        client.catchUp(batchKey, deadline);
        if (batch.size() == 1) {
            TxnResponse response = client.commit(batch.get(0).txn, deadline);
            batch.get(0).commit = new Commit(response, response.getHeader().getRevision());
            return;
        }
        List<Operation> operations = new ArrayList<>();
        batch.forEach(each -> operations.add(EtcdRequests.nested(each.txn)));
        // A put that is not nested makes sure that etcd checks the batch against its quota and the user's permissions.
        operations.add(EtcdRequests.put(batchKey, new byte[0]));
        TxnResponse response = client.commit(EtcdRequests.txn(operations), deadline);
        List<OperationResult> results = response.getResultsList();
        for (int i = 0; i < Math.min(batch.size(), results.size()); i++) {
            batch.get(i).commit =
                    new Commit(results.get(i).getTxn(), response.getHeader().getRevision());
        }
    }
}
