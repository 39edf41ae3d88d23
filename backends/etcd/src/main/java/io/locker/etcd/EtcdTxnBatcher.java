package io.locker.etcd;

import io.locker.api.OutcomeUnknownException;
import io.locker.etcd.proto.Operation;
import io.locker.etcd.proto.TxnRequest;
import io.locker.etcd.proto.TxnResponse;
import io.locker.internal.store.GroupCommit;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Commits transactions. Those that threads submit while a request is in flight share the next request, each nested with
 * its own compares and its own result.
 *
 * <p>Only a full batch is sent while another is in flight, because more requests would make each smaller. Busy callers
 * mostly travel in one batch anyway.
 */
final class EtcdTxnBatcher implements GroupCommit.Sender<EtcdTxnBatcher.Txn, EtcdTxnBatcher.Commit> {
    /**
     * A second request is sent only for a full batch, because a request costs far more than a transaction in it. While
     * a request hangs, another one would go to the same member.
     */
    private static final GroupCommit.Limits LIMITS =
            new GroupCommit.Limits(1, EtcdRequests.MAX_OPERATIONS, 200_000, Duration.ofDays(1));

    private final EtcdClient client;
    private final String batchKey;
    private final GroupCommit<Txn, Commit> batches;

    /** The response to one transaction, and the revision of what it wrote. */
    record Commit(TxnResponse response, long revision) {}

    record Txn(TxnRequest request, Set<String> keys, long deadline) implements GroupCommit.Write {
        @Override
        public int size() {
            return request.getSerializedSize();
        }
    }

    EtcdTxnBatcher(EtcdClient client, String batchKey, TimeSource time) {
        this.client = client;
        this.batchKey = batchKey;
        batches = new GroupCommit<>(this, LIMITS, time);
    }

    /**
     * Commits as {@link EtcdClient#commit} does.
     *
     * @param keys what the transaction changes. Two with a key in common never share a request, because etcd evaluates
     *     all compares before the first write
     */
    Commit commit(TxnRequest txn, Set<String> keys, long deadline) {
        return batches.submit(new Txn(txn, keys, deadline));
    }

    /** Commits transactions in one request. One without a result at its position was not sent. */
    Map<Integer, Commit> commitTogether(List<Txn> txns) {
        return batches.sendTogether(txns, any -> true);
    }

    @Override
    public Commit sendAlone(Txn txn) {
        TxnResponse response = send(txn.request(), txn.deadline());
        return new Commit(response, response.getHeader().getRevision());
    }

    @Override
    public Map<Integer, Commit> sendBatch(List<Txn> batch) {
        List<Operation> operations = new ArrayList<>();
        batch.forEach(each -> operations.add(EtcdRequests.nested(each.request())));
        // A put that is not nested makes sure that etcd checks the batch against its quota and the user's permissions.
        operations.add(EtcdRequests.put(batchKey, new byte[0]));
        TxnResponse response =
                send(EtcdRequests.txn(operations), batch.getFirst().deadline());
        if (response.getResultsCount() < batch.size()) {
            throw new OutcomeUnknownException("The response from etcd does not contain the result of the write.", null);
        }
        long revision = response.getHeader().getRevision();
        Map<Integer, Commit> commits = new HashMap<>();
        for (int i = 0; i < batch.size(); i++) {
            commits.put(i, new Commit(response.getResults(i).getTxn(), revision));
        }
        return commits;
    }

    private TxnResponse send(TxnRequest request, long deadline) {
        client.catchUp(batchKey, deadline);
        return client.commit(request, deadline);
    }
}
