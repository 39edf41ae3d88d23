package io.locker.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.locker.api.FencingToken;
import io.locker.guards.Offer;
import io.locker.guards.StaleTokenException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;

/**
 * A guard that changes znodes only if no later holder of the lock has presented its fencing token. The lock may be on
 * any backend.
 *
 * <p>The guard keeps the greatest token of each resource in a znode below its root. It reads that znode, and includes a
 * check of its version in the same {@code multi} as the caller's operations. These znodes must not be deleted while a
 * holder may still write.
 *
 * <p>All methods may be called from any thread, and block for as long as the client does.
 */
public final class ZooKeeperGuard {
    private final ZooKeeper client;
    private final ZnodeLayout layout;

    /**
     * Creates a guard without contacting ZooKeeper.
     *
     * @param client the program's client, which the program closes
     * @param root the path under which the tokens are stored, such as {@code /orders/fences}; created when it is needed
     * @param acl the ACL of the znodes that the guard creates
     * @throws IllegalArgumentException if the root is not a valid path
     */
    public ZooKeeperGuard(ZooKeeper client, String root, List<ACL> acl) {
        this.client = Objects.requireNonNull(client, "client");
        layout = new ZnodeLayout(ZooKeeperAddress.checkRoot(root), new ArrayList<>(acl));
    }

    /**
     * Records a token without changing anything else, so that no earlier holder can change the resource any more. Call
     * it before you read what you are going to change.
     *
     * @param offer the resource and the token
     * @throws StaleTokenException if a later holder has presented its token
     * @throws KeeperException if ZooKeeper fails; a retry is safe
     * @throws InterruptedException if interrupted; a retry is safe
     */
    public void show(Offer offer) throws KeeperException, InterruptedException {
        multi(offer, List.of());
    }

    /**
     * Atomically runs operations, unless a later holder has presented its token for the resource.
     *
     * @param offer the resource and the token
     * @param operations the create, delete, set-data and check operations to run
     * @return the result of each operation
     * @throws StaleTokenException if a later holder has presented its token; nothing was changed
     * @throws KeeperException if {@link ZooKeeper#multi(Iterable)} or another request of the guard fails; the first of
     *     the exception's results, if any, belongs to the guard's own operation. After a lost connection the outcome is
     *     unknown, and the guard does not retry
     * @throws InterruptedException if interrupted; the outcome is unknown
     */
    public List<OpResult> multi(Offer offer, List<Op> operations) throws KeeperException, InterruptedException {
        while (true) {
            List<Op> ops = new ArrayList<>(List.of(fence(offer)));
            ops.addAll(operations);
            try {
                return List.copyOf(client.multi(ops).subList(1, ops.size()));
            } catch (KeeperException e) {
                if (!failedAtFence(e)) {
                    throw e;
                }
                if (e.code() == Code.NONODE) {
                    createWithParents(layout.root());
                }
            }
        }
    }

    /** A stale read does no harm: the operation that it leads to fails. */
    private Op fence(Offer offer) throws KeeperException, InterruptedException {
        String path = layout.root() + "/" + ZnodeLayout.encode(offer.resource());
        String token = offer.token().toString();
        Stat stat = new Stat();
        FencingToken seen;
        try {
            seen = FencingToken.parse(ZnodeLayout.text(client.getData(path, false, stat)));
        } catch (KeeperException.NoNodeException firstVisit) {
            return layout.create(path, token, CreateMode.PERSISTENT);
        }
        if (seen.value() > offer.token().value()) {
            throw new StaleTokenException(offer, seen);
        }
        return seen.equals(offer.token())
                ? Op.check(path, stat.getVersion())
                : Op.setData(path, token.getBytes(UTF_8), stat.getVersion());
    }

    private static boolean failedAtFence(KeeperException failure) {
        List<OpResult> results = failure.getResults();
        return results != null
                && results.getFirst() instanceof OpResult.ErrorResult first
                && ZooKeeperErrors.isConflict(Code.get(first.getErr()));
    }

    private void createWithParents(String path) throws KeeperException, InterruptedException {
        try {
            client.create(path, new byte[0], layout.acl(), CreateMode.PERSISTENT);
        } catch (KeeperException.NodeExistsException e) {
            // Another writer was faster.
        } catch (KeeperException.NoNodeException e) {
            if (ZnodeLayout.parent(path).isEmpty()) {
                throw e; // the client's chroot does not exist
            }
            createWithParents(ZnodeLayout.parent(path));
            createWithParents(path);
        }
    }
}
