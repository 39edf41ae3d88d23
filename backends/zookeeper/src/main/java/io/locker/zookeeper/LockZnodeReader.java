package io.locker.zookeeper;

import io.locker.spi.LockRecord;
import io.locker.spi.LockRecord.InboxEntry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.ZooKeeper;

/**
 * Reads the znodes of locks, and remembers the latest of each, so that a write needs no read before it. What is
 * remembered is only a guess: ZooKeeper checks it in the write.
 *
 * <p>A write precedes each read, because {@code sync} does not ask a majority, and so does not prove that the server is
 * up to date. A woken client needs no such write, because the server that woke it has applied the swap. Wake-ups come
 * from a persistent watch, whose events cannot carry the record.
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

    void forgetAll() {
        latest.clear();
    }

    /** Returns the operations that read a lock. */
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
        return complete(path, found, posted, commit.millis(), deadline);
    }

    /**
     * Reads a lock from the connected server without a write, and without blocking. The time in its record is that of
     * its last swap. The result is {@link LockZnode#ABSENT} also if a read fails, or another swap gets in between.
     *
     * @param beforeInbox receives the record without its inbox, on the event thread, if the inbox takes a second read
     */
    CompletableFuture<LockZnode> fetch(ZooKeeper client, String path, Consumer<LockRecord> beforeInbox) {
        return send(client, reads(path)).thenCompose(found -> {
            if (found.size() != 2
                    || !(found.get(0) instanceof OpResult.GetDataResult data)
                    || !(found.get(1) instanceof OpResult.GetChildrenResult children)) {
                return CompletableFuture.completedFuture(LockZnode.ABSENT);
            }
            List<String> ids = LockZnode.requests(path, children.getChildren());
            Map<String, InboxEntry> known = known(path, List.of());
            List<Op> unknown = unknown(path, ids, known);
            String text = ZnodeLayout.text(data.getData());
            if (!unknown.isEmpty()) {
                beforeInbox.accept(LockZnode.parse(path, text, data.getStat(), List.of(), 0)
                        .record());
            }
            if (unknown.size() > ZooKeeperConnection.READS_PER_REQUEST) {
                return CompletableFuture.completedFuture(LockZnode.ABSENT);
            }
            return send(client, unknown).thenApply(results -> {
                List<InboxEntry> inbox =
                        inbox(ids, known, requests(unknown, results).getOrDefault(path, List.of()));
                return inbox.size() == ids.size()
                        ? remember(path, LockZnode.parse(path, text, data.getStat(), inbox, 0))
                        : LockZnode.ABSENT;
            });
        });
    }

    /** Completes on the event thread; without results if no answer came. */
    private static CompletableFuture<List<OpResult>> send(ZooKeeper client, List<Op> reads) {
        CompletableFuture<List<OpResult>> results = new CompletableFuture<>();
        if (reads.isEmpty()) {
            results.complete(List.of());
        } else {
            ZooKeeperConnection.multi(client, reads, reply -> results.complete(reply.results()));
        }
        return results;
    }

    /** Reads many locks from the connected server: first all znodes, then all requests that are not known yet. */
    List<LockRecord> readAll(List<String> paths, long nowMillis, long deadline) {
        List<OpResult> found = connection.read(
                paths.stream().flatMap(path -> reads(path).stream()).toList(), deadline);
        List<Op> unknown = new ArrayList<>();
        for (int i = 0; i < paths.size(); i++) {
            String path = paths.get(i);
            if (found.get(2 * i + 1) instanceof OpResult.GetChildrenResult children) {
                Set<String> ids = new HashSet<>(LockZnode.requests(path, children.getChildren()));
                lastSeen(path).record().inbox().forEach(entry -> ids.remove(entry.id()));
                ids.forEach(id -> unknown.add(Op.getData(path + "/" + id)));
            }
        }
        Map<String, List<InboxEntry>> requests = requests(unknown, connection.read(unknown, deadline));
        List<LockRecord> records = new ArrayList<>();
        for (int i = 0; i < paths.size(); i++) {
            List<InboxEntry> known = requests.getOrDefault(paths.get(i), List.of());
            records.add(complete(paths.get(i), found.subList(2 * i, 2 * i + 2), known, nowMillis, deadline)
                    .record());
        }
        return records;
    }

    /** Returns the requests that still exist, by the path of their lock. */
    private static Map<String, List<InboxEntry>> requests(List<Op> reads, List<OpResult> results) {
        Map<String, List<InboxEntry>> requests = new HashMap<>();
        for (int i = 0; i < results.size(); i++) {
            if (results.get(i) instanceof OpResult.GetDataResult data) {
                String path = reads.get(i).getPath();
                String lock = ZnodeLayout.parent(path);
                requests.computeIfAbsent(lock, absent -> new ArrayList<>())
                        .add(new InboxEntry(path.substring(lock.length() + 1), ZnodeLayout.text(data.getData())));
            }
        }
        return requests;
    }

    /** Adds the inbox to the results of a lock's {@link #reads}, and starts over if a swap gets in between. */
    private LockZnode complete(
            String path, List<OpResult> results, List<InboxEntry> known, long nowMillis, long deadline) {
        List<OpResult> found = results;
        while (true) {
            if (!(found.get(0) instanceof OpResult.GetDataResult data)
                    || !(found.get(1) instanceof OpResult.GetChildrenResult children)) {
                return remember(path, LockZnode.absent(nowMillis));
            }
            List<String> ids = LockZnode.requests(path, children.getChildren());
            List<InboxEntry> inbox = readInbox(path, ids, known, deadline);
            if (inbox.size() == ids.size()) {
                String text = ZnodeLayout.text(data.getData());
                return remember(path, LockZnode.parse(path, text, data.getStat(), inbox, nowMillis));
            }
            found = connection.read(reads(path), deadline);
        }
    }

    /** A request never changes, so each is read once. One that a swap took meanwhile is missing from the result. */
    private List<InboxEntry> readInbox(String path, List<String> ids, List<InboxEntry> posted, long deadline) {
        Map<String, InboxEntry> known = known(path, posted);
        List<Op> unknown = unknown(path, ids, known);
        return inbox(
                ids,
                known,
                requests(unknown, connection.read(unknown, deadline)).getOrDefault(path, List.of()));
    }

    private Map<String, InboxEntry> known(String path, List<InboxEntry> posted) {
        Map<String, InboxEntry> known = new HashMap<>();
        lastSeen(path).record().inbox().forEach(entry -> known.put(entry.id(), entry));
        posted.forEach(entry -> known.put(entry.id(), entry));
        return known;
    }

    private static List<Op> unknown(String path, List<String> ids, Map<String, InboxEntry> known) {
        return ids.stream()
                .filter(id -> !known.containsKey(id))
                .map(id -> Op.getData(path + "/" + id))
                .toList();
    }

    private static List<InboxEntry> inbox(List<String> ids, Map<String, InboxEntry> known, List<InboxEntry> read) {
        read.forEach(entry -> known.put(entry.id(), entry));
        return ids.stream()
                .filter(known::containsKey)
                .map(id -> Objects.requireNonNull(known.get(id)))
                .toList();
    }
}
