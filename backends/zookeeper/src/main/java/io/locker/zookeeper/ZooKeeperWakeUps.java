package io.locker.zookeeper;

import io.locker.api.LockName;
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
 */
final class ZooKeeperWakeUps {
    /** The part of a transaction that wake-ups may fill. Sessions beyond it find the change when they poll. */
    private static final int MAX_BYTES = 200_000;

    private final ZooKeeperConnection connection;
    private final ZnodeLayout layout;
    private final Executor background;
    private final Map<String, SessionWatcher> watchers = new ConcurrentHashMap<>();

    ZooKeeperWakeUps(ZooKeeperConnection connection, ZnodeLayout layout, Executor background) {
        this.connection = connection;
        this.layout = layout;
        this.background = background;
    }

    /** Returns the operations that wake sessions when their transaction commits. */
    List<Op> operations(LockName name, Set<String> sessions) {
        List<Op> ops = new ArrayList<>();
        long bytes = 0;
        for (String session : sessions) {
            String parent = layout.wakeUps(session);
            String path = parent + "/" + ZnodeLayout.encode(name.value());
            List<Op> wakeUp = List.of(
                    layout.createEmpty(parent),
                    layout.createEmpty(path),
                    Op.delete(path, ZnodeLayout.ANY_VERSION),
                    Op.delete(parent, ZnodeLayout.ANY_VERSION));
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
        Reply unused = connection.sendIdempotent(deadline, watcher::addTo);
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
            CompletableFuture<?> unused = added.thenRunAsync(watcher.listener::gap, background);
        }
    }

    private final class SessionWatcher implements Watcher {
        private final String path;
        private final WakeListener listener;
        private volatile @Nullable ZooKeeper addedTo;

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
            if (event.getType() == Event.EventType.NodeCreated
                    && !event.getPath().equals(path)) {
                ZnodeLayout.decode(event.getPath().substring(path.length() + 1))
                        .ifPresent(name -> background.execute(() -> listener.wake(name)));
            }
        }
    }
}
