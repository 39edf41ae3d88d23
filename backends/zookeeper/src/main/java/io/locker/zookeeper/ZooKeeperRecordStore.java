package io.locker.zookeeper;

import static io.locker.zookeeper.ZnodeLayout.ANY_VERSION;
import static io.locker.zookeeper.ZnodeLayout.child;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockName;
import io.locker.api.OutcomeUnknownException;
import io.locker.spi.LockRecord;
import io.locker.spi.LockRecord.InboxEntry;
import io.locker.spi.Swap;
import io.locker.spi.SwapResult;
import io.locker.zookeeper.ZooKeeperTxnBatcher.Commit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/** Reads, posts to and swaps the records of locks. Each is a {@link LockZnode}. */
final class ZooKeeperRecordStore {
    private final ZooKeeperTxnBatcher transactions;
    private final ZnodeLayout layout;
    private final LockZnodeReader reader;
    private final ZooKeeperWakeUps wakeUps;

    /** The operations of a swap, and how to get the lock's record from their commit. */
    private record Plan(List<Op> ops, Function<Commit, LockRecord> record) {}

    ZooKeeperRecordStore(
            ZooKeeperTxnBatcher transactions, ZnodeLayout layout, LockZnodeReader reader, ZooKeeperWakeUps wakeUps) {
        this.transactions = transactions;
        this.layout = layout;
        this.reader = reader;
        this.wakeUps = wakeUps;
    }

    LockZnode read(LockName name, long deadline) {
        String path = layout.lock(name);
        return reader.readAfter(
                transactions.barrierAndRead(LockZnodeReader.reads(path), deadline), path, List.of(), deadline);
    }

    List<LockRecord> readAll(List<LockName> names, long deadline) {
        List<String> paths = names.stream().map(layout::lock).toList();
        return reader.readAll(paths, transactions.refresh(deadline).millis(), deadline).stream()
                .map(LockZnode::record)
                .toList();
    }

    LockRecord post(LockName name, List<String> requests, Set<String> wake, long deadline) {
        String path = layout.lock(name);
        String prefix = child(path, LockZnode.newRequestPrefix());
        // Only a wrong guess of whether the znode exists can fail a post.
        for (boolean exists = reader.lastSeen(path).exists(); ; exists = !exists) {
            List<Op> ops = new ArrayList<>();
            if (!exists && !requests.isEmpty()) {
                ops.addAll(creation(path, LockZnode.newMarker(), null));
            }
            int firstRequest = ops.size();
            requests.forEach(request -> ops.add(layout.create(prefix, request, CreateMode.PERSISTENT_SEQUENTIAL)));
            ops.addAll(wakeUps.ofPost(name, wake));
            Optional<Commit> commit = transactions.commitAndRead(ops, LockZnodeReader.reads(path), deadline);
            if (commit.isPresent()) {
                List<InboxEntry> posted =
                        posted(requests, commit.get().results().subList(firstRequest, ops.size()));
                return afterWrite(() ->
                        reader.readAfter(commit.get(), path, posted, deadline).record());
            }
        }
    }

    /** Pairs requests with the names that ZooKeeper gave their znodes. */
    private static List<InboxEntry> posted(List<String> requests, List<OpResult> creations) {
        List<InboxEntry> posted = new ArrayList<>();
        for (int i = 0; i < requests.size(); i++) {
            String path = ((OpResult.CreateResult) creations.get(i)).getPath();
            posted.add(new InboxEntry(path.substring(path.lastIndexOf('/') + 1), requests.get(i)));
        }
        return posted;
    }

    SwapResult compareAndSet(Swap swap, long deadline) {
        transactions.catchUp(deadline);
        String path = layout.lock(swap.name());
        LockZnode znode = reader.lastSeen(path);
        if (!znode.allows(swap)) {
            znode = read(swap.name(), deadline);
        }
        while (znode.allows(swap)) {
            Plan plan = plan(path, znode, swap, deadline);
            Optional<LockRecord> written =
                    transactions.commit(plan.ops(), deadline).map(commit -> recordAfter(plan, commit));
            if (written.isPresent()) {
                return new SwapResult(true, written.get());
            }
            znode = read(swap.name(), deadline);
        }
        return new SwapResult(false, znode.record());
    }

    /**
     * Sends swaps of different locks in one multi. If a guess is wrong, it reads all the locks, and sends the swaps
     * that they allow. Returns the results by position; a swap without one has changed nothing.
     */
    Map<Integer, SwapResult> writeAll(List<Swap> swaps, long deadline) {
        transactions.catchUp(deadline);
        List<String> paths =
                swaps.stream().map(swap -> layout.lock(swap.name())).toList();
        Map<Integer, Plan> guessed =
                plans(swaps, paths, paths.stream().map(reader::lastSeen).toList(), deadline);
        Map<Integer, SwapResult> results = new HashMap<>();
        if (guessed.size() == swaps.size()) {
            results.putAll(commitAll(guessed, deadline));
        }
        if (results.isEmpty()) {
            List<LockZnode> znodes =
                    reader.readAll(paths, transactions.barrier(deadline).millis(), deadline);
            Map<Integer, Plan> allowed = plans(swaps, paths, znodes, deadline);
            for (int i = 0; i < swaps.size(); i++) {
                if (!allowed.containsKey(i)) {
                    results.put(i, new SwapResult(false, znodes.get(i).record()));
                }
            }
            results.putAll(commitAll(allowed, deadline));
        }
        return results;
    }

    /** Returns the plans of the swaps that their znodes allow, by position. */
    private Map<Integer, Plan> plans(List<Swap> swaps, List<String> paths, List<LockZnode> znodes, long deadline) {
        Map<Integer, Plan> plans = new LinkedHashMap<>();
        for (int i = 0; i < swaps.size(); i++) {
            if (znodes.get(i).allows(swaps.get(i))) {
                plans.put(i, plan(paths.get(i), znodes.get(i), swaps.get(i), deadline));
            }
        }
        return plans;
    }

    /** Returns the result of each plan; none after a conflict. */
    private Map<Integer, SwapResult> commitAll(Map<Integer, Plan> plans, long deadline) {
        List<Op> ops =
                plans.values().stream().flatMap(plan -> plan.ops().stream()).toList();
        Optional<Commit> commit = ops.isEmpty() ? Optional.empty() : transactions.commit(ops, deadline);
        if (commit.isEmpty()) {
            return Map.of();
        }
        Map<Integer, SwapResult> results = new HashMap<>();
        int from = 0;
        for (Map.Entry<Integer, Plan> entry : plans.entrySet()) {
            int to = from + entry.getValue().ops().size();
            LockRecord record = recordAfter(entry.getValue(), commit.get().part(from, to));
            results.put(entry.getKey(), new SwapResult(true, record));
            from = to;
        }
        return results;
    }

    private Plan plan(String path, LockZnode znode, Swap swap, long deadline) {
        boolean removes = swap.document() == null && znode.inboxAfter(swap).isEmpty();
        return !znode.exists() || removes || swap.taken().all()
                ? replace(path, znode, swap)
                : update(path, znode, swap, deadline);
    }

    private static LockRecord recordAfter(Plan plan, Commit commit) {
        return afterWrite(() -> plan.record().apply(commit));
    }

    /**
     * Deletes the znode if it exists, and creates one if there is a document. ZooKeeper deletes no znode with children,
     * so this fails if the inbox has a request that the swap does not take.
     */
    private Plan replace(String path, LockZnode old, Swap swap) {
        List<Op> ops = takeAndWake(path, swap);
        if (old.exists()) {
            ops.add(Op.delete(child(path, old.marker()), ANY_VERSION));
            ops.add(Op.delete(path, old.version()));
        }
        if (swap.document() == null) {
            if (!old.exists()) {
                // No operation checks that a znode is absent.
                ops.addAll(List.of(layout.createEmpty(path), Op.delete(path, ANY_VERSION)));
            }
            return new Plan(
                    ops,
                    commit -> reader.remember(path, LockZnode.absent(commit.millis()))
                            .record());
        }
        String marker = LockZnode.newMarker();
        ops.addAll(creation(path, marker, swap.document()));
        return new Plan(ops, commit -> created(path, LockZnode.data(marker, swap.document()), commit));
    }

    private LockRecord created(String path, String data, Commit commit) {
        Stat stat = new Stat();
        stat.setMzxid(commit.zxid());
        stat.setMtime(commit.millis());
        return reader.remember(path, LockZnode.parse(path, data, stat, List.of(), commit.millis()))
                .record();
    }

    /** Sets the data of the znode, whatever has been posted meanwhile. */
    private Plan update(String path, LockZnode old, Swap swap, long deadline) {
        String data = LockZnode.data(old.marker(), swap.document());
        List<Op> ops = takeAndWake(path, swap);
        ops.add(Op.check(child(path, old.marker()), ANY_VERSION));
        ops.add(Op.setData(path, data.getBytes(UTF_8), old.version()));
        return new Plan(ops, commit -> {
            Stat stat = commit.stat(ops.size() - 1);
            Set<InboxEntry> inbox = new LinkedHashSet<>(old.inboxAfter(swap));
            if (stat.getNumChildren() != inbox.size() + 1) {
                // A request that no longer exists was seen by the later swap that took it.
                inbox.addAll(reader.readAfter(commit, path, List.of(), deadline)
                        .record()
                        .inbox());
            }
            return reader.remember(path, LockZnode.parse(path, data, stat, List.copyOf(inbox), commit.millis()))
                    .record();
        });
    }

    private List<Op> takeAndWake(String path, Swap swap) {
        List<Op> ops = new ArrayList<>(wakeUps.ofSwap(swap.name(), swap.wake()));
        swap.taken().ids().forEach(id -> ops.add(Op.delete(child(path, id), ANY_VERSION)));
        return ops;
    }

    private List<Op> creation(String path, String marker, @Nullable String document) {
        return List.of(
                layout.create(path, LockZnode.data(marker, document), CreateMode.PERSISTENT),
                layout.createEmpty(child(path, marker)));
    }

    /** Once a write is made, no failure may claim that nothing was changed. */
    private static LockRecord afterWrite(Supplier<LockRecord> reading) {
        try {
            return reading.get();
        } catch (BackendUnavailableException e) {
            throw new OutcomeUnknownException(
                    "ZooKeeper applied a write, but its result could not be read. detail=" + e.getMessage(), e);
        }
    }
}
