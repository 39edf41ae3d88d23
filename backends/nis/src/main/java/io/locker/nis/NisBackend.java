package io.locker.nis;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockName;
import io.locker.internal.store.StalledHeartbeatDetector;
import io.locker.nis.rpc.Deadline;
import io.locker.spi.Capabilities;
import io.locker.spi.Capability;
import io.locker.spi.LockRecord;
import io.locker.spi.LockRecord.InboxEntry;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions;
import io.locker.spi.Swap;
import io.locker.spi.SwapResult;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiFunction;

/**
 * The store in a NIS domain. The revision of a lock is the version of its bucket at the write, so it rises even if the
 * lock was removed in between. A bucket has no room for a queue or for many holders, and NIS has no wake-ups.
 *
 * <p>NIS has only one kind of write: yppasswdd can change an existing account. The change appears in the map only
 * later, and an account has room for 1024 bytes. A few waiters would fill an account, and each new waiter would make
 * NIS rebuild its map.
 *
 * <p>Locker installs no hook in yppasswdd. An operator who could install one can run the lock server instead.
 */
final class NisBackend implements StoreBackend {
    private static final Capabilities CAPABILITIES =
            new Capabilities(Set.of(Capability.FENCED), Duration.ofMillis(250), 600);
    private static final Comparator<String> BY_CODE_POINTS =
            Comparator.comparing(text -> text.codePoints().toArray(), Arrays::compare);

    private final BucketStore buckets;
    private final NisSessions sessions;
    /** One write of a lock at a time, or builds of the map pile up on the master. Heartbeats do not wait for it. */
    private final ReentrantLock writing = new ReentrantLock(true);

    NisBackend(BucketStore buckets, TimeSource time) {
        this.buckets = buckets;
        sessions = new NisSessions(buckets, new StalledHeartbeatDetector(time));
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
    public LockRecord read(LockName name) {
        return buckets.read(NisAccounts.ofLock(name), buckets.deadline(), bucket -> LockRecordCodec.read(bucket, name));
    }

    @Override
    public LockRecord post(LockName name, List<String> requests, Set<String> wake) {
        if (requests.isEmpty()) {
            return read(name);
        }
        SwapResult posted = update(name, (record, version) -> {
            List<InboxEntry> inbox = new ArrayList<>(record.inbox());
            requests.forEach(request -> inbox.add(new InboxEntry(version + "." + inbox.size(), request)));
            return Optional.of(new LockRecord(record.revision(), 0, record.document(), inbox, 0));
        });
        return posted.record();
    }

    @Override
    public SwapResult compareAndSet(Swap swap) {
        return update(swap.name(), (record, version) -> {
            if (record.revision() != swap.expected() || !swap.taken().fits(record.inbox())) {
                return Optional.empty();
            }
            List<InboxEntry> left = new ArrayList<>(record.inbox());
            left.removeIf(entry -> swap.taken().ids().contains(entry.id()));
            return Optional.of(new LockRecord(swap.document() == null ? 0 : version, 0, swap.document(), left, 0));
        });
    }

    private SwapResult update(LockName name, BiFunction<LockRecord, Long, Optional<LockRecord>> change) {
        Deadline deadline = buckets.deadline();
        if (!deadline.time().take(deadline.atNanos(), writing)) {
            throw new BackendUnavailableException(
                    "The request timed out waiting for this client's other NIS writes.", null);
        }
        try {
            BucketStore.Result result = buckets.update(NisAccounts.ofLock(name), deadline, bucket -> {
                Optional<LockRecord> changed = change.apply(LockRecordCodec.read(bucket, name), bucket.version());
                return changed.map(record -> LockRecordCodec.write(bucket, name, record));
            });
            return new SwapResult(result.written(), LockRecordCodec.read(result.bucket(), name));
        } finally {
            writing.unlock();
        }
    }

    @Override
    public List<LockName> names(String prefix, String after, int limit) {
        Deadline deadline = buckets.deadline();
        return NisAccounts.forLocks()
                .flatMap(account -> buckets.read(account, deadline, NisBackend::namesIn).stream())
                .filter(name -> name.value().startsWith(prefix))
                .filter(name -> BY_CODE_POINTS.compare(name.value(), after) > 0)
                .sorted(Comparator.comparing(LockName::value, BY_CODE_POINTS))
                .limit(limit)
                .toList();
    }

    private static List<LockName> namesIn(GecosBucket bucket) {
        return bucket.items().keySet().stream().map(LockName::new).toList();
    }

    @Override
    public StoreSessions sessions() {
        return sessions;
    }

    @Override
    public void suspend() {
        buckets.closeIdleConnections();
    }

    @Override
    public void close() {
        buckets.close();
    }
}
