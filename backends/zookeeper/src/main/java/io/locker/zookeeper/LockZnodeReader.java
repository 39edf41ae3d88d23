package io.locker.zookeeper;

import io.locker.spi.LockRecord.InboxEntry;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;

/**
 * Reads the znodes of locks, and remembers the latest of each, so that a write needs no read before it. What is
 * remembered is only a guess: ZooKeeper checks it in the write.
 */
final class LockZnodeReader {
    private static final int REMEMBERED = 4_096;

    private final ZooKeeperConnection connection;
    private final Map<String, LockZnode> latest = Collections.synchronizedMap(new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, LockZnode> eldest) {
            return size() > REMEMBERED;
        }
    });

    LockZnodeReader(ZooKeeperConnection connection) {
        this.connection = connection;
    }

    LockZnode lastSeen(String path) {
        return latest.getOrDefault(path, LockZnode.ABSENT);
    }

    LockZnode remember(String path, LockZnode znode) {
        if (znode.exists()) {
            latest.merge(path, znode, (known, seen) -> known.lastZxid() > seen.lastZxid() ? known : seen);
        } else {
            latest.remove(path);
        }
        return znode;
    }

    /** The reads that show a lock. */
    static List<Op> reads(String path) {
        return List.of(Op.getData(path), Op.getChildren(path));
    }

    /**
     * Reads a lock as it is at or after a commit of this client.
     *
     * @param commit with the {@link #reads} of this lock, or with none
     * @param posted the requests that the commit created
     */
    LockZnode readAfter(ZooKeeperTxnBatcher.Commit commit, String path, List<InboxEntry> posted, long deadline) {
        List<OpResult> found = commit.reads().isEmpty() ? connection.read(reads(path), deadline) : commit.reads();
        while (true) {
            if (!(found.get(0) instanceof OpResult.GetDataResult data)
                    || !(found.get(1) instanceof OpResult.GetChildrenResult children)) {
                return remember(path, LockZnode.absent(commit.millis()));
            }
            List<String> ids = LockZnode.requests(path, children.getChildren());
            List<InboxEntry> inbox = readInbox(path, ids, posted, deadline);
            if (inbox.size() == ids.size()) {
                String text = ZnodeLayout.text(data.getData());
                return remember(path, LockZnode.parse(path, text, data.getStat(), inbox, commit.millis()));
            }
            found = connection.read(reads(path), deadline);
        }
    }

    /** A request never changes, so each is read once. One that a swap took meanwhile is missing from the result. */
    private List<InboxEntry> readInbox(String path, List<String> ids, List<InboxEntry> posted, long deadline) {
        Map<String, InboxEntry> known = new HashMap<>();
        lastSeen(path).record().inbox().forEach(entry -> known.put(entry.id(), entry));
        posted.forEach(entry -> known.put(entry.id(), entry));
        List<String> unknown = ids.stream().filter(id -> !known.containsKey(id)).toList();
        List<OpResult> results = connection.read(
                unknown.stream().map(id -> Op.getData(path + "/" + id)).toList(), deadline);
        for (int i = 0; i < unknown.size(); i++) {
            if (results.get(i) instanceof OpResult.GetDataResult data) {
                known.put(unknown.get(i), new InboxEntry(unknown.get(i), ZnodeLayout.text(data.getData())));
            }
        }
        return ids.stream()
                .filter(known::containsKey)
                .map(id -> Objects.requireNonNull(known.get(id)))
                .toList();
    }
}
