package io.locker.zookeeper;

import io.locker.api.BackendUnavailableException;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.store.RevisionCatchUp;
import io.locker.spi.TimeSource;
import io.locker.zookeeper.ZooKeeperConnection.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.SetDataRequest;

/**
 * Commits lists of operations, each atomically. The lists of concurrent callers share a multi.
 *
 * <p>Every multi ends with a write to the clock znode, whose stat gives the zxid and the leader's time.
 *
 * <p>A multi cannot both write and read. But ZooKeeper handles the requests of a session in order, so reads that are
 * sent right after a transaction see it, and cost no further round trip.
 *
 * <p>If one write conflicts, each is resent alone. Up to four requests are in flight, so a write need not wait for the
 * one ahead. Writes first gather for half a millisecond, or single writes would take all four places.
 */
final class ZooKeeperTxnBatcher {
    /** An operation without its path and data: header, version, ACL. */
    private static final int OP_BYTES = 100;

    private static final int CATCH_UP_WRITES_IN_FLIGHT = 100;

    private final ZooKeeperConnection connection;
    private final Op tick;
    private final LeaderClock clock;
    private final RevisionCatchUp revisions;
    private final BatchQueue<Pending> queue;

    /**
     * A committed transaction.
     *
     * @param results what each operation returned, the write to the clock last
     * @param reads what the reads after it returned; empty if they failed for another reason than an absent znode
     */
    record Commit(List<OpResult> results, List<OpResult> reads) {
        Stat stat(int operation) {
            return ((OpResult.SetDataResult) results.get(operation)).getStat();
        }

        /** Returns the commit as if it had only the operations in the given range. */
        Commit part(int from, int to) {
            List<OpResult> own = new ArrayList<>(results.subList(from, to));
            own.add(results.getLast());
            return new Commit(own, List.of());
        }

        long zxid() {
            return stat(results.size() - 1).getMzxid();
        }

        LeaderClock.Reading time() {
            return new LeaderClock.Reading(zxid(), millis());
        }

        long millis() {
            return stat(results.size() - 1).getMtime();
        }
    }

    private record Pending(ZooKeeper client, List<Op> ops, List<Op> reads, long bytes, CompletableFuture<Reply> reply)
            implements BatchQueue.Transaction {}

    ZooKeeperTxnBatcher(ZooKeeperConnection connection, ZnodeLayout layout, TimeSource time) {
        clock = new LeaderClock(time);
        revisions = new RevisionCatchUp(
                connection.address().toString(), "Raise ZooKeeper's epoch, the upper 32 bits of the revision.", time);
        this.connection = connection;
        tick = Op.setData(layout.clock(), new byte[0], ZnodeLayout.ANY_VERSION);
        queue = new BatchQueue<>(this::send, time);
    }

    /**
     * Sends a transaction once.
     *
     * @return empty if it met a conflict, and changed nothing
     * @throws OutcomeUnknownException if no answer came
     */
    Optional<Commit> commit(List<Op> ops, long deadline) {
        return commitAndRead(ops, List.of(), deadline);
    }

    /** As {@link #commit}, with reads that follow the transaction. */
    Optional<Commit> commitAndRead(List<Op> ops, List<Op> reads, long deadline) {
        Reply reply = connection.send(deadline, submission(ops, reads));
        if (ZooKeeperErrors.isUnanswered(reply.code())) {
            throw new OutcomeUnknownException(
                    "ZooKeeper did not respond to a write, which may have been applied. address=" + connection.address()
                            + " code=" + reply.code(),
                    null);
        }
        return outcome(ops, reply);
    }

    /** As {@link #commit}, for an idempotent transaction. */
    Optional<Commit> commitIdempotent(List<Op> ops, long deadline) {
        return outcome(ops, connection.sendIdempotent(deadline, submission(ops, List.of())));
    }

    /** As {@link #commitIdempotent}, but does not queue behind other transactions or share their fate. */
    Optional<Commit> commitImmediately(Op op, long deadline) {
        return outcome(
                List.of(op),
                connection.sendIdempotent(
                        deadline, (client, reply) -> sendWithTick(client, List.of(op), reply::complete)));
    }

    /** Brings the connected server up to date, and returns the leader's time. Writes only if no write was recent. */
    LeaderClock.Reading refresh(long deadline) {
        connection.sync(deadline);
        return clock.estimate().orElseGet(() -> barrier(deadline).time());
    }

    /** Records a zxid from which a token may come, though no write of this client has shown it. */
    void observeRead(long zxid) {
        revisions.observe(0, zxid);
    }

    /** If ZooKeeper has lost data, writes to the clock until the zxid is above all that this client has seen. */
    void catchUp(long deadline) {
        AtomicBoolean probed = new AtomicBoolean();
        revisions.catchUp(deadline, () -> {
            // The first write is sent alone, because it may show that the gap is too large to close.
            int writes = probed.getAndSet(true) ? CATCH_UP_WRITES_IN_FLIGHT : 1;
            ZooKeeper client = connection.client(deadline);
            for (int i = 1; i < writes; i++) {
                sendWithTick(client, List.of(), reply -> {});
            }
            return barrier(deadline).zxid();
        });
    }

    /**
     * Makes the next read linearizable. ZooKeeper's sync does not: it asks no majority, so a deposed leader answers it.
     */
    Commit barrier(long deadline) {
        return barrierAndRead(List.of(), deadline);
    }

    Commit barrierAndRead(List<Op> reads, long deadline) {
        return outcome(List.of(), connection.sendIdempotent(deadline, submission(List.of(), reads)))
                .orElseThrow(() -> ZooKeeperErrors.refused(Code.NONODE, connection.address()));
    }

    private Optional<Commit> outcome(List<Op> ops, Reply reply) {
        if (reply.code() == Code.OK) {
            List<OpResult> all = reply.results();
            int writes = ops.size() + 1;
            return Optional.of(new Commit(all.subList(0, writes), all.subList(writes, all.size())));
        }
        if (ZooKeeperErrors.isConflict(reply.code()) && !clockIsMissing(reply.results())) {
            return Optional.empty();
        }
        throw connection.refused(reply.code());
    }

    private static boolean clockIsMissing(List<OpResult> results) {
        return !results.isEmpty()
                && results.getLast() instanceof OpResult.ErrorResult last
                && last.getErr() == Code.NONODE.intValue();
    }

    private BiConsumer<ZooKeeper, CompletableFuture<Reply>> submission(List<Op> ops, List<Op> reads) {
        long bytes = bytes(ops);
        if (bytes > BatchQueue.MAX_BYTES) {
            throw BackendUnavailableException.lasting(
                    "The write is too large for ZooKeeper; use fewer or smaller claims. bytes=" + bytes + " limit="
                            + BatchQueue.MAX_BYTES,
                    null);
        }
        return (client, reply) -> queue.submit(new Pending(client, ops, reads, bytes, reply));
    }

    /** Estimates the size of operations in a request, in bytes. */
    static long bytes(List<Op> ops) {
        long bytes = 0;
        for (Op op : ops) {
            bytes += (long) OP_BYTES + op.getPath().length() + dataBytes(op);
        }
        return bytes;
    }

    private static int dataBytes(Op op) {
        Object request = op.toRequestRecord();
        if (request instanceof CreateRequest create) {
            return create.getData().length;
        }
        return request instanceof SetDataRequest set ? set.getData().length : 0;
    }

    private void send(List<Pending> batch, Runnable afterwards) {
        List<Op> ops = new ArrayList<>();
        batch.forEach(transaction -> ops.addAll(transaction.ops()));
        ZooKeeper client = batch.getFirst().client();
        List<CompletableFuture<List<OpResult>>> reads = new ArrayList<>();
        batch.forEach(transaction -> reads.add(new CompletableFuture<>()));
        sendWithTick(client, ops, reply -> {
            try {
                deliver(batch, reply, reads);
            } finally {
                afterwards.run();
            }
        });
        for (int i = 0; i < batch.size(); i++) {
            sendReads(client, batch.get(i).reads(), reads.get(i));
        }
    }

    private void sendWithTick(ZooKeeper client, List<Op> ops, Consumer<Reply> callback) {
        List<Op> all = new ArrayList<>(ops);
        all.add(tick);
        long highest = revisions.highest();
        ZooKeeperConnection.multi(client, all, reply -> {
            if (reply.code() == Code.OK) {
                Commit commit = new Commit(reply.results(), List.of());
                revisions.observe(highest, commit.zxid());
                clock.observe(commit.time());
            }
            callback.accept(reply);
        });
    }

    private static void sendReads(ZooKeeper client, List<Op> reads, CompletableFuture<List<OpResult>> found) {
        if (reads.isEmpty()) {
            found.complete(List.of());
        } else {
            ZooKeeperConnection.multi(
                    client,
                    reads,
                    reply -> found.complete(
                            reply.code() == Code.OK || reply.code() == Code.NONODE ? reply.results() : List.of()));
        }
    }

    private void deliver(List<Pending> batch, Reply reply, List<CompletableFuture<List<OpResult>>> reads) {
        List<OpResult> all = reply.results();
        int from = 0;
        for (int i = 0; i < batch.size(); i++) {
            Pending transaction = batch.get(i);
            if (reply.code() == Code.OK) {
                List<OpResult> own = new ArrayList<>(
                        all.subList(from, from + transaction.ops().size()));
                from += own.size();
                own.add(all.getLast());
                CompletableFuture<?> _ = reads.get(i).thenAccept(found -> {
                    own.addAll(found);
                    transaction.reply().complete(new Reply(Code.OK, own));
                });
            } else if (batch.size() == 1 || all.isEmpty()) {
                transaction.reply().complete(reply);
            } else {
                // One transaction made the server roll back the whole multi, so each is sent again separately.
                send(List.of(transaction), () -> {});
            }
        }
    }
}
