package io.locker.zookeeper;

import io.locker.api.LockException;
import io.locker.internal.setup.NotSetUp;
import java.util.List;
import java.util.function.LongFunction;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;

/**
 * Creates the root and its fixed children. Checks them again after each reconnect and each failure, because the
 * ensemble may have come back empty or restored, or an operator may have deleted them.
 */
final class ZooKeeperRoot {
    private static final long UNCHECKED = 0;

    private final ZooKeeperConnection connection;
    private final ZooKeeperTxnBatcher transactions;
    private final ZnodeLayout layout;
    private final LockZnodeReader reader;
    private final boolean mayCreate;
    private volatile long checkedGeneration = UNCHECKED;

    ZooKeeperRoot(
            ZooKeeperConnection connection,
            ZooKeeperTxnBatcher transactions,
            ZnodeLayout layout,
            LockZnodeReader reader,
            boolean mayCreate) {
        this.mayCreate = mayCreate;
        this.connection = connection;
        this.transactions = transactions;
        this.layout = layout;
        this.reader = reader;
    }

    /** Prepares the root for a new client. */
    void create() {
        long deadline = connection.deadline();
        checkedGeneration = connection.generation(deadline);
        createMissing(deadline);
    }

    /** Runs an operation that needs the root, and passes it the deadline of the call. */
    <T> T call(LongFunction<T> operation) {
        long deadline = connection.deadline();
        long generation = connection.generation(deadline);
        if (generation != checkedGeneration) {
            createMissing(deadline);
            // Detects a zxid that has gone backwards before a lock is written with it.
            transactions.barrier(deadline);
            reader.forgetAll();
            checkedGeneration = generation;
        }
        try {
            return operation.apply(deadline);
        } catch (LockException e) {
            checkAgain();
            throw e;
        }
    }

    /** Makes the next call check the root. */
    void checkAgain() {
        checkedGeneration = UNCHECKED;
    }

    private void createMissing(long deadline) {
        List<String> paths = List.of(layout.locks(), layout.sessions(), layout.wakeUps(), layout.clock());
        List<OpResult> found = connection.read(paths.stream().map(Op::getData).toList(), deadline);
        if (found.stream().anyMatch(OpResult.ErrorResult.class::isInstance)) {
            if (!mayCreate) {
                throw NotSetUp.error("address=" + connection.address() + " root=" + layout.root());
            }
            paths.forEach(path -> createWithParents(path, deadline));
        }
    }

    private void createWithParents(String path, long deadline) {
        List<Op> create = List.of(layout.createEmpty(path));
        while (connection
                        .sendIdempotent(
                                deadline, (client, reply) -> ZooKeeperConnection.multi(client, create, reply::complete))
                        .code()
                == Code.NONODE) {
            createWithParents(ZnodeLayout.parent(path), deadline);
        }
    }
}
