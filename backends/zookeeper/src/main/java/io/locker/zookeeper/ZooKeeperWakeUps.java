package io.locker.zookeeper;

import io.locker.api.LockName;
import io.locker.spi.LockRecord;
import io.locker.spi.StoreSessions.WakeListener;
import io.locker.zookeeper.ZooKeeperConnection.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/**
 * Sends and receives wake-ups.
 *
 * <p>A writer creates {@code wake/SESSION/LOCK} and deletes it in the same transaction. The session has a persistent
 * recursive watch there, and learns the lock from the path of the event. So a wake-up leaves nothing behind, and does
 * not fail if the session is dead.
 *
 * <p>After a swap, the session fetches the record from its server, which has applied that swap. This takes no write,
 * and so no flush. Requests that the session has not seen take a second read, for which the grant does not wait. A post
 * also sets the data of the znode in between, which tells the session that there is no new record.
 *
 * <p>A release waits for that second read, or it could need a second swap to grant a posted claim. The name of a
 * wake-up's znode could carry the document, but that needs ZooKeeper 3.9 and more writes.
 */
final class ZooKeeperWakeUps {
    /** The part of a transaction that wake-ups may fill. Sessions beyond it find the change when they poll. */
    private static final int MAX_BYTES = 200_000;

    private final ZooKeeperConnection connection;
    private final ZnodeLayout layout;
    private final LockZnodeReader reader;
    private final ZooKeeperTxnBatcher transactions;
    private final Executor background;
    private final Map<String, SessionWatcher> watchers = new ConcurrentHashMap<>();

    ZooKeeperWakeUps(
            ZooKeeperConnection connection,
            ZnodeLayout layout,
            LockZnodeReader reader,
            ZooKeeperTxnBatcher transactions,
            Executor background) {
        this.connection = connection;
        this.layout = layout;
        this.reader = reader;
        this.transactions = transactions;
        this.background = background;
    }

    /** Returns the operations that wake sessions when a swap commits. */
    List<Op> ofSwap(LockName name, Set<String> sessions) {
        return operations(name, sessions, false);
    }

    /** Returns the operations that wake sessions when a post commits. */
    List<Op> ofPost(LockName name, Set<String> sessions) {
        return operations(name, sessions, true);
    }

    private List<Op> operations(LockName name, Set<String> sessions, boolean isPost) {
        List<Op> ops = new ArrayList<>();
        long bytes = 0;
        for (String session : sessions) {
            String parent = layout.wakeUps(session);
            String path = ZnodeLayout.child(parent, ZnodeLayout.encode(name.value()));
            List<Op> wakeUp = new ArrayList<>();
            wakeUp.add(layout.createEmpty(parent));
            wakeUp.add(layout.createEmpty(path));
            if (isPost) {
                wakeUp.add(Op.setData(path, new byte[0], ZnodeLayout.ANY_VERSION));
            }
            wakeUp.add(Op.delete(path, ZnodeLayout.ANY_VERSION));
            wakeUp.add(Op.delete(parent, ZnodeLayout.ANY_VERSION));
            bytes += ZooKeeperTxnBatcher.bytes(wakeUp);
            if (bytes > MAX_BYTES) {
                break;
            }
            ops.addAll(wakeUp);
        }
        return ops;
    }

    void subscribe(String session, WakeListener listener, long deadline) {
        SessionWatcher watcher = new SessionWatcher(layout.wakeUps(session), listener);
        watchers.put(session, watcher);
        connection.sendIdempotent(deadline, watcher::addTo);
    }

    void unsubscribe(String session) {
        SessionWatcher watcher = watchers.remove(session);
        if (watcher != null) {
            watcher.remove();
        }
    }

    /** Watches again after each connect, and reports the gap: ZooKeeper replays nothing for a persistent watch. */
    void resubscribe(ZooKeeper client) {
        for (SessionWatcher watcher : watchers.values()) {
            CompletableFuture<Reply> added = new CompletableFuture<>();
            watcher.addTo(client, added);
            CompletableFuture<?> _ = added.thenRunAsync(watcher.listener::gap, background);
        }
    }

    private final class SessionWatcher implements Watcher {
        private final String path;
        private final WakeListener listener;
        private volatile @Nullable ZooKeeper addedTo;
        private volatile boolean isPost;

        SessionWatcher(String path, WakeListener listener) {
            this.path = path;
            this.listener = listener;
        }

        void addTo(ZooKeeper client, CompletableFuture<Reply> reply) {
            addedTo = client;
            client.addWatch(
                    path,
                    this,
                    AddWatchMode.PERSISTENT_RECURSIVE,
                    (code, watched, context) -> reply.complete(Reply.of(code, null)),
                    null);
        }

        void remove() {
            ZooKeeper client = addedTo;
            if (client != null) {
                client.removeAllWatches(path, WatcherType.Any, true, (code, watched, context) -> {}, null);
            }
        }

        @Override
        public void process(WatchedEvent event) {
            switch (event.getType()) {
                case NodeCreated -> isPost = false;
                case NodeDataChanged -> isPost = true;
                case NodeDeleted -> {
                    if (!event.getPath().equals(path)) {
                        ZnodeLayout.decode(event.getPath().substring(path.length() + 1))
                                .ifPresent(this::deliver);
                    }
                }
                default -> {}
            }
        }

        private void deliver(LockName name) {
            ZooKeeper client = addedTo;
            if (isPost || client == null) {
                background.execute(() -> listener.wake(name));
                return;
            }
            CompletableFuture<?> _ = reader.fetch(client, layout.lock(name), record -> deliverBeforeInbox(name, record))
                    .whenCompleteAsync(
                            (znode, failure) -> deliver(name, failure == null ? znode : LockZnode.ABSENT), background);
        }

        private void deliverBeforeInbox(LockName name, LockRecord record) {
            if (record.document() != null) {
                transactions.observeRead(record.revision());
                background.execute(() -> listener.wakeBeforeInbox(name, record));
            }
        }

        /** Without a document, the client reads the lock itself, and so learns of any failure. */
        private void deliver(LockName name, LockZnode znode) {
            if (znode.record().document() == null) {
                listener.wake(name);
            } else {
                transactions.observeRead(znode.record().revision());
                listener.wake(name, znode.record(), true);
            }
        }
    }
}
