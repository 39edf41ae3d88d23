package io.locker.etcd;

import com.google.protobuf.Message;
import io.locker.etcd.proto.Operation;
import io.locker.etcd.proto.RangeRequest;
import io.locker.etcd.proto.RangeResponse;
import io.locker.etcd.proto.TxnRequest;
import io.locker.etcd.proto.TxnResponse;
import java.util.List;

/**
 * Recognizes reads that may be stale, and builds their replacement.
 *
 * <p>etcd promises that a read sees every earlier write. Before 3.4.42, 3.5.28 and 3.6.9, a member that was paused can
 * break that promise (etcd#20418), and a live session would look dead. Such a read has a lower revision than the client
 * has already seen, but so has a correct one after a loss of data. A transaction that could write tells them apart,
 * because etcd orders it in the Raft log.
 *
 * <p>Sending every read that way would put each poll on the members' disks.
 */
final class EtcdStaleReads {

    private EtcdStaleReads() {}

    /** Returns whether a response to a read is older than the given revision. */
    static boolean mayBeStale(Message request, Message response, long seenRevision) {
        if (response instanceof RangeResponse range) {
            return range.getHeader().getRevision() < seenRevision;
        }
        return response instanceof TxnResponse txn
                && txn.getHeader().getRevision() < seenRevision
                && request instanceof TxnRequest reads
                && reads.getComparesCount() == 0
                && reads.getSuccessList().stream().allMatch(Operation::hasRange);
    }

    /** Returns the same read as a transaction whose only write is in the branch that never runs. */
    static TxnRequest throughLog(Message read, String writableKey) {
        List<Operation> reads = read instanceof RangeRequest range
                ? List.of(Operation.newBuilder().setRange(range).build())
                : ((TxnRequest) read).getSuccessList();
        return EtcdRequests.txn(List.of(), reads, List.of(EtcdRequests.delete(writableKey)));
    }

    /** Returns the response to {@link #throughLog} in the form of the suspect response. */
    @SuppressWarnings("unchecked") // both branches return the suspect's own class
    static <R extends Message> R replace(R suspect, TxnResponse confirmed) {
        if (suspect instanceof TxnResponse) {
            return (R) confirmed;
        }
        return (R) confirmed.getResults(0).getRange().toBuilder()
                .setHeader(confirmed.getHeader())
                .build();
    }
}
