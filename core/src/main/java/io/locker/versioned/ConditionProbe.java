package io.locker.versioned;

import io.locker.api.LockException;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.failure.RetryPolicy;
import io.locker.internal.store.BulkWriteStore;
import io.locker.internal.store.BulkWriteStore.Outcome;
import io.locker.internal.store.BulkWriteStore.Result;
import io.locker.internal.store.BulkWriteStore.Write;
import io.locker.spi.VersionedStore;
import io.locker.spi.VersionedStore.Put;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tests on a temporary key that a server refuses the four kinds of write whose condition is not met. Some servers
 * accept the conditions and ignore them. The key looks like a session, so other clients remove it if this one dies.
 *
 * <p>On a server that ignores them, tokens would fall, and a heartbeat could revive a dead session. So each client
 * tests for itself that the server enforces conditional writes. An earlier client's test would not do, because the
 * server behind an address can change.
 */
final class ConditionProbe {
    private static final long GRACE_MILLIS = 10_000;

    /** The key must outlive this many requests without a change. */
    private static final int UNCHANGED_REQUESTS = 3;

    private final VersionedStore store;
    private final Deadline deadline;
    private final String key = Keys.ofSession(ValueHeader.nonce());
    private final ValueHeader header;
    private boolean mayHaveKey;

    private ConditionProbe(VersionedStore store, Timing timing, Deadline deadline) {
        this.store = store;
        this.deadline = deadline;
        long timeout = timing.requestTimeout().toMillis();
        header = new ValueHeader(Math.max(UNCHANGED_REQUESTS * timeout, timeout + GRACE_MILLIS), 0);
    }

    /**
     * Returns what the server did wrong, if anything. A sound server gets seven requests. Each retry takes a new key,
     * because a failed write may still arrive.
     */
    static Optional<String> findFault(VersionedStore store, Timing timing) {
        List<ConditionProbe> probes = new ArrayList<>();
        Optional<String> fault;
        try {
            fault = Opening.run(timing, deadline -> {
                ConditionProbe probe = new ConditionProbe(store, timing, deadline);
                probes.add(probe);
                return Optional.ofNullable(probe.probe());
            });
        } catch (LockException e) {
            // A call may exceed its bound by a tenth.
            deleteKeys(probes, new Deadline(timing, timing.requestTimeout().dividedBy(10)));
            throw e;
        }
        deleteKeys(probes.subList(0, probes.size() - (fault.isEmpty() ? 1 : 0)), Deadline.renewing(timing));
        return fault;
    }

    /**
     * Returns whether bulk writes stop at the revision floor, which must exist, and refuse an outdated version and an
     * absent key. A sound server gets three requests. A sweep removes the keys that another leaves.
     */
    static boolean passesBulkWrites(BulkWriteStore store, Timing timing) {
        try {
            return Opening.run(timing, deadline -> new ConditionProbe(store, timing, deadline).probeBulk(store));
        } catch (LockException e) {
            if (RetryPolicy.mayPass(e)) {
                throw e;
            }
            return false;
        }
    }

    private boolean probeBulk(BulkWriteStore bulk) {
        Write belowFloor = Write.creation(new Put(key, null, header.encode(), Set.of()), header.encode(), 0);
        Result created = deadline.send(timeout -> bulk.writeAll(List.of(belowFloor), timeout))
                .getFirst();
        if (created.version().isEmpty()) {
            return false;
        }
        List<Write> unmet = List.of(
                Write.replacement(key, ValueHeader.nonce(), header.encode()),
                Write.replacement(Keys.ofSession(ValueHeader.nonce()), created.version(), header.encode()));
        boolean refused = deadline.send(timeout -> bulk.writeAll(unmet, timeout)).stream()
                .allMatch(result -> result.outcome() == Outcome.REFUSED);
        return delete(created.version()) && refused && created.outcome() == Outcome.PLACEHOLDER;
    }

    private static void deleteKeys(List<ConditionProbe> probes, Deadline cleanup) {
        try {
            probes.stream().filter(probe -> probe.mayHaveKey).forEach(probe -> probe.deleteKey(cleanup));
        } catch (LockException e) {
            // The result stands, and a sweep removes the keys.
        }
    }

    private void deleteKey(Deadline cleanup) {
        cleanup.send(timeout -> store.get(key, timeout))
                .ifPresent(item -> cleanup.send(timeout -> store.delete(key, item.version(), timeout)));
    }

    private @Nullable String probe() {
        String old = put(null);
        if (old == null) {
            return "refused to create an absent key";
        }
        if (put(null) != null) {
            return "created a key that already existed";
        }
        String current = put(old);
        if (current == null) {
            return "refused a write with the current version";
        }
        if (put(old) != null) {
            return "accepted a write with an outdated version";
        }
        if (delete(old)) {
            return "accepted a delete with an outdated version";
        }
        if (!delete(current)) {
            return "refused a delete with the current version";
        }
        return put(current) != null ? "accepted a write with the version of a deleted key" : null;
    }

    private @Nullable String put(@Nullable String version) {
        try {
            Optional<String> written =
                    deadline.send(timeout -> store.put(new Put(key, version, header.encode(), Set.of()), timeout));
            mayHaveKey = true;
            return written.orElse(null);
        } catch (OutcomeUnknownException e) {
            mayHaveKey = true;
            throw e;
        }
    }

    private boolean delete(String version) {
        return deadline.send(timeout -> store.delete(key, version, timeout));
    }
}
