package io.locker.etcd;

import static io.locker.etcd.EtcdRequests.bytes;
import static io.locker.etcd.EtcdRequests.delete;
import static io.locker.etcd.EtcdRequests.exists;
import static io.locker.etcd.EtcdRequests.noneCreatedAfter;
import static io.locker.etcd.EtcdRequests.put;
import static io.locker.etcd.EtcdRequests.txn;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.locker.api.LockName;
import io.locker.etcd.EtcdRequests.KeyRange;
import io.locker.etcd.EtcdTxnBatcher.Commit;
import io.locker.etcd.EtcdTxnBatcher.Txn;
import io.locker.etcd.proto.Compare;
import io.locker.etcd.proto.KeyValue;
import io.locker.etcd.proto.Operation;
import io.locker.etcd.proto.RangeRequest;
import io.locker.etcd.proto.RangeResponse;
import io.locker.etcd.proto.TxnRequest;
import io.locker.etcd.proto.TxnResponse;
import io.locker.internal.store.BatchingStore;
import io.locker.spi.Capabilities;
import io.locker.spi.Capability;
import io.locker.spi.LockRecord;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions;
import io.locker.spi.Swap;
import io.locker.spi.Swap.Taken;
import io.locker.spi.SwapResult;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Locks in etcd. A post or a swap is one transaction, which also wakes sessions and reads the record.
 *
 * <pre>{@code
 * PREFIX/locks/NAME         a lock's document
 * PREFIX/locks/NAME\x01ID   a request in the inbox
 * PREFIX/locks/NAME\x02     a marker while a client takes more than 24 requests at once
 * PREFIX/sessions/ID        a session, on a lease of etcd; the value is its last wake-up
 * PREFIX/batch              empty; the one key that stays
 * }</pre>
 *
 * <p>A document lists a lock's holders and waiters. The inbox has the requests that are not in the document yet. A
 * wake-up tells a client to check a lock.
 *
 * <p>Locker uses no clock of etcd. The only one available is the {@code Date} header, which has whole seconds, and
 * comes from whichever member answers.
 */
final class EtcdBackend implements StoreBackend, BatchingStore {
    /** At three bytes for a character, a document leaves room in a request of 1.5 MiB. */
    static final int MAX_DOCUMENT = 400_000;

    private static final Capabilities CAPABILITIES = new Capabilities(
            Set.of(Capability.FENCED, Capability.FIFO, Capability.SHARED, Capability.PUSH, Capability.DURABLE),
            Duration.ofMillis(500),
            MAX_DOCUMENT);
    private static final int KEYS_PER_PAGE = 500;

    /** A post with ordered ids contains its writes twice, so a larger one uses only unordered ids. */
    private static final int MAX_ORDERED_POST_BYTES = 20_000;

    /** Each wake-up repeats the document, so a swap whose copies would be longer sends plain wake-ups. */
    private static final int MAX_CARRIED_CHARACTERS = 4_000;

    /** With more sessions to wake, or more requests to take, a swap has no room to describe its inbox. */
    private static final int MAX_CARRIED_OPERATIONS = 8;

    /** Half of etcd's 128 operations, which it counts along the nesting. The other half is for the largest swap. */
    private static final int MAX_BATCH = 64;

    /** A swap with more requests to take and sessions to wake might not fit into that half. */
    private static final int MAX_BATCHED_OPERATIONS = 8;

    private final EtcdClient client;
    private final String locks;
    private final EtcdTxnBatcher batcher;
    private final EtcdSessions sessions;
    private final EtcdInboxBounds bounds;

    private EtcdBackend(EtcdClient client, String prefix, TimeSource time) {
        this.client = client;
        locks = prefix + "/locks/";
        bounds = new EtcdInboxBounds(time);
        batcher = new EtcdTxnBatcher(client, prefix + "/batch", time);
        sessions = new EtcdSessions(client, prefix + "/sessions/", time);
    }

    static StoreBackend open(EtcdAddress address, Duration timeout, TimeSource time) {
        return new EtcdBackend(EtcdClient.connect(address, timeout, time), address.prefix(), time);
    }

    @Override
    public LockRecord read(LockName name) {
        return bounds.with(
                locks.concat(name.value()),
                keys -> keys.record(client.callIdempotent(EtcdMethods.TXN, txn(keys.getRecord()), client.deadline())),
                record -> record);
    }

    @Override
    public List<LockRecord> readAll(List<LockName> names) {
        List<EtcdLockKeys> all = names.stream()
                .map(name -> bounds.keys(locks.concat(name.value())))
                .toList();
        List<List<KeyValue>> found =
                client.ranges(all.stream().map(EtcdLockKeys::documentAndInbox).toList(), client.deadline());
        return IntStream.range(0, names.size())
                .mapToObj(i -> all.get(i).record(found.get(i)))
                .toList();
    }

    @Override
    public LockRecord post(LockName name, List<String> requests, Set<String> wake) {
        return bounds.with(
                locks.concat(name.value()),
                keys -> {
                    TxnRequest txn = postTxn(keys, requests, sessions.wakeUps(name.value(), wake));
                    return keys.record(batcher.commit(txn, changed(keys, wake), client.deadline())
                            .response());
                },
                record -> record);
    }

    /** Posts with ordered ids if {@link EtcdInboxBounds} allows it, and otherwise with unordered ones. */
    private TxnRequest postTxn(EtcdLockKeys keys, List<String> requests, List<Operation> wakeUps) {
        String id = UUID.randomUUID() + "-";
        List<ByteString> values = new ArrayList<>(requests.size());
        requests.forEach(request -> values.add(bytes(request)));
        List<Operation> reads = keys.getRecord();
        List<Operation> unordered = postOperations(keys.request(id), values, wakeUps, reads);
        if (requests.isEmpty() || size(unordered) > MAX_ORDERED_POST_BYTES) {
            return txn(unordered);
        }
        long revision = client.highestRevision();
        return txn(
                List.of(
                        exists(keys.document()),
                        EtcdRequests.modifiedBefore(keys.document(), revision + EtcdInboxBounds.WINDOW)),
                postOperations(
                        keys.request(EtcdInboxBounds.orderedPrefix(revision).concat(id)), values, wakeUps, reads),
                unordered);
    }

    private static List<Operation> postOperations(
            String keyPrefix, List<ByteString> requests, List<Operation> wakeUps, List<Operation> reads) {
        List<Operation> writes = new ArrayList<>(wakeUps);
        for (int i = 0; i < requests.size(); i++) {
            writes.add(put(keyPrefix.concat(HexFormat.of().toHexDigits(i)), requests.get(i)));
        }
        List<Operation> operations = EtcdRequests.packed(writes);
        operations.addAll(reads);
        return operations;
    }

    private static int size(List<Operation> operations) {
        int bytes = 0;
        for (Operation operation : operations) {
            bytes += operation.getSerializedSize();
        }
        return bytes;
    }

    @Override
    public SwapResult compareAndSet(Swap swap) {
        return bounds.with(
                locks.concat(swap.name().value()),
                keys -> swap.taken().ids().size() <= EtcdRequests.MAX_OPERATIONS
                        ? swapIf(keys, inboxFits(keys, swap.taken()), swap, client.deadline())
                        : swapTakingMany(keys, swap, client.deadline()),
                SwapResult::record);
    }

    /**
     * Returns the comparisons that each request to take exists and, if all must be taken, that the inbox has no others.
     */
    private static List<Compare> inboxFits(EtcdLockKeys keys, Taken taken) {
        List<Compare> compares = new ArrayList<>();
        String from = keys.request("");
        for (String id : new TreeSet<>(taken.ids())) {
            compares.add(exists(keys.request(id)));
            if (taken.all()) {
                keys.between(from, keys.request(id)).forEach(gap -> compares.add(noneCreatedAfter(gap, 0)));
                from = keys.request(id).concat("\0");
            }
        }
        if (taken.all()) {
            keys.between(from, keys.inboxMarker()).forEach(gap -> compares.add(noneCreatedAfter(gap, 0)));
        }
        return compares;
    }

    /**
     * For more requests than a transaction can compare: marks and reads the inbox, checks it here, and swaps if the
     * marker is still there. The marker is set only beside a request, so the swap that takes that request deletes it.
     */
    private SwapResult swapTakingMany(EtcdLockKeys keys, Swap swap, long deadline) {
        List<Operation> markAndRead = new ArrayList<>(keys.getRecord());
        markAndRead.add(put(keys.inboxMarker(), new byte[0]));
        TxnRequest mark =
                txn(List.of(exists(keys.request(swap.taken().ids().getFirst()))), markAndRead, keys.getRecord());
        TxnResponse marked = client.callIdempotent(EtcdMethods.TXN, mark, deadline);
        LockRecord found = keys.record(marked);
        if (found.revision() != swap.expected() || !swap.taken().fits(found.inbox())) {
            return new SwapResult(false, found);
        }
        List<Compare> compares = new ArrayList<>(List.of(exists(keys.inboxMarker())));
        keys.between(swap.taken().all() ? keys.request("") : keys.inboxMarker(), keys.end())
                .forEach(unchanged -> compares.add(
                        noneCreatedAfter(unchanged, marked.getHeader().getRevision())));
        return swapIf(keys, compares, swap, deadline);
    }

    private SwapResult swapIf(EtcdLockKeys keys, List<Compare> inboxCompares, Swap swap, long deadline) {
        TxnRequest txn = swapTxn(keys, inboxCompares, swap);
        return result(keys, swap, batcher.commit(txn, changed(keys, swap.wake()), deadline));
    }

    private TxnRequest swapTxn(EtcdLockKeys keys, List<Compare> inboxCompares, Swap swap) {
        List<Compare> compares = new ArrayList<>(inboxCompares);
        compares.add(EtcdRequests.modifiedAt(keys.document(), swap.expected()));
        return txn(compares, operations(keys, swap), keys.getRecord());
    }

    private static SwapResult result(EtcdLockKeys keys, Swap swap, Commit commit) {
        List<KeyValue> found = EtcdLockKeys.found(commit.response());
        return commit.response().getSucceeded()
                ? new SwapResult(true, keys.record(swap.document(), commit.revision(), found))
                : new SwapResult(false, keys.record(found));
    }

    private List<Operation> operations(EtcdLockKeys keys, Swap swap) {
        List<Operation> writes = new ArrayList<>(wakeUps(keys, swap));
        swap.taken().ids().forEach(id -> writes.add(delete(keys.request(id))));
        if (!swap.taken().ids().isEmpty()) {
            writes.add(delete(keys.inboxMarker()));
        }
        List<Operation> operations = EtcdRequests.packed(writes);
        String document = swap.document();
        operations.add(document == null ? delete(keys.document()) : put(keys.document(), bytes(document)));
        if (!swap.taken().all()) {
            operations.addAll(keys.getInbox());
        }
        return operations;
    }

    /** Wakes sessions with the new document, and tells them whether the swap has taken the whole inbox. */
    private List<Operation> wakeUps(EtcdLockKeys keys, Swap swap) {
        String document = swap.document();
        Set<String> wake = swap.wake();
        if (document == null
                || wake.isEmpty()
                || wake.size() > MAX_CARRIED_OPERATIONS
                || (long) document.length() * wake.size() > MAX_CARRIED_CHARACTERS) {
            return sessions.wakeUps(swap.name().value(), wake);
        }
        List<Operation> asKnown = sessions.wakeUps(
                EtcdWakeUp.carrying(swap.name(), document, swap.taken().all()), wake);
        if (swap.taken().all() || swap.taken().ids().size() > MAX_CARRIED_OPERATIONS) {
            return asKnown;
        }
        return List.of(EtcdRequests.nested(txn(
                inboxFits(keys, new Taken(swap.taken().ids(), true)),
                sessions.wakeUps(EtcdWakeUp.carrying(swap.name(), document, true), wake),
                asKnown)));
    }

    /** Returns the keys that a transaction changes. The key of the document represents all keys of its lock. */
    private Set<String> changed(EtcdLockKeys keys, Set<String> wake) {
        Set<String> changed = new HashSet<>();
        changed.add(keys.document());
        wake.forEach(session -> changed.add(sessions.key(session)));
        return changed;
    }

    @Override
    public int maxBatch() {
        return MAX_BATCH;
    }

    @Override
    public List<Outcome> writeAll(List<Write> writes) {
        long deadline = client.deadline();
        List<Integer> positions = IntStream.range(0, writes.size())
                .filter(position -> fitsLargeBatch(writes.get(position).swap()))
                .boxed()
                .toList();
        List<Txn> txns = new ArrayList<>();
        List<Function<Commit, SwapResult>> decoders = new ArrayList<>();
        for (int position : positions) {
            Swap swap = writes.get(position).swap();
            EtcdLockKeys keys = bounds.keys(locks.concat(swap.name().value()));
            txns.add(new Txn(swapTxn(keys, inboxFits(keys, swap.taken()), swap), changed(keys, swap.wake()), deadline));
            decoders.add(commit -> result(keys, swap, commit));
        }
        Map<Integer, SwapResult> results = new HashMap<>();
        batcher.commitTogether(txns)
                .forEach((place, commit) ->
                        results.put(positions.get(place), decoders.get(place).apply(commit)));
        return Outcome.byPosition(results, writes.size());
    }

    private static boolean fitsLargeBatch(Swap swap) {
        return swap.taken().ids().size() + swap.wake().size() <= MAX_BATCHED_OPERATIONS;
    }

    @Override
    public List<LockName> names(String prefix, String after, int limit) {
        long deadline = client.deadline();
        boolean fromStart = Arrays.compareUnsigned(after.getBytes(UTF_8), prefix.getBytes(UTF_8)) < 0;
        String from = fromStart ? locks + prefix : new EtcdLockKeys(locks + after).end();
        Set<LockName> names = new LinkedHashSet<>();
        RangeResponse page;
        do {
            RangeRequest request = EtcdRequests.listKeys(KeyRange.toEndOfPrefix(from, locks + prefix), KEYS_PER_PAGE);
            page = client.callIdempotent(EtcdMethods.RANGE, request, deadline);
            for (KeyValue entry : page.getKvsList()) {
                String key = entry.getKey().toStringUtf8();
                EtcdLockKeys.lockName(key.substring(locks.length())).ifPresent(names::add);
                from = key + "\0";
            }
        } while (page.getMore() && names.size() < limit);
        return names.stream().limit(limit).toList();
    }

    @Override
    public Capabilities capabilities() {
        return CAPABILITIES;
    }

    @Override
    public boolean wasReached() {
        return true;
    }

    @Override
    public boolean hasGlobalRevisions() {
        return true;
    }

    @Override
    public StoreSessions sessions() {
        return sessions;
    }

    @Override
    public void suspend() {
        client.disconnect();
    }

    @Override
    public void close() {
        sessions.stopWatching();
        client.close();
    }
}
