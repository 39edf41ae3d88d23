package io.locker.zookeeper;

import io.locker.spi.LockRecord;
import io.locker.spi.LockRecord.InboxEntry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
                    || !(found.getFirst() instanceof OpResult.GetDataResult data)
                    || !(found.get(1) instanceof OpResult.GetChildrenResult children)) {
                return CompletableFuture.completedFuture(LockZnode.ABSENT);
            }
            PartialInbox inbox = inbox(path, children);
            List<Op> unknown = inbox.missing();
            LockZnode znode = LockZnode.parse(path, ZnodeLayout.text(data.getData()), data.getStat(), List.of(), 0);
            if (!unknown.isEmpty()) {
                beforeInbox.accept(znode.record());
            }
            if (unknown.size() > ZooKeeperConnection.READS_PER_REQUEST) {
                return CompletableFuture.completedFuture(LockZnode.ABSENT);
            }
            return send(client, unknown)
                    .thenApply(results -> inbox.completedBy(results)
                            .map(entries -> remember(path, znode.withInbox(entries)))
                            .orElse(LockZnode.ABSENT));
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
    List<LockZnode> readAll(List<String> paths, long nowMillis, long deadline) {
        List<OpResult> found = connection.read(
                paths.stream().flatMap(path -> reads(path).stream()).toList(), deadline);
        List<Op> unknown = new ArrayList<>();
        for (int i = 0; i < paths.size(); i++) {
            if (found.get(2 * i + 1) instanceof OpResult.GetChildrenResult children) {
                unknown.addAll(inbox(paths.get(i), children).missing());
            }
        }
        Map<String, List<InboxEntry>> requests = requests(unknown, connection.read(unknown, deadline));
        List<LockZnode> znodes = new ArrayList<>();
        for (int i = 0; i < paths.size(); i++) {
            List<InboxEntry> known = requests.getOrDefault(paths.get(i), List.of());
            znodes.add(complete(paths.get(i), found.subList(2 * i, 2 * i + 2), known, nowMillis, deadline));
        }
        return znodes;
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
            if (!(found.getFirst() instanceof OpResult.GetDataResult data)
                    || !(found.get(1) instanceof OpResult.GetChildrenResult children)) {
                return remember(path, LockZnode.absent(nowMillis));
            }
            PartialInbox inbox = inbox(path, children).with(known);
            Optional<List<InboxEntry>> entries = inbox.completedBy(connection.read(inbox.missing(), deadline));
            if (entries.isPresent()) {
                String text = ZnodeLayout.text(data.getData());
                return remember(path, LockZnode.parse(path, text, data.getStat(), entries.get(), nowMillis));
            }
            found = connection.read(reads(path), deadline);
        }
    }

    private PartialInbox inbox(String path, OpResult.GetChildrenResult children) {
        return new PartialInbox(path, children.getChildren())
                .with(lastSeen(path).record().inbox());
    }
}
