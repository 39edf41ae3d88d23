package io.locker.ui.model;

import io.locker.api.LockInfo;
import io.locker.api.LockName;
import io.locker.api.LockStatus;
import io.locker.jobs.history.JobHistory;
import io.locker.jobs.history.JobReader;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a backend in rounds of bounded size, one at a time. A round continues the pass over all names, and then reads
 * one batch of the locks that matter most: those that viewers have opened, and contended ones.
 */
final class LockReader {
    static final int BATCH = 250;
    static final int MAX_PAGES_PER_ROUND = 20;

    /** The limit while nobody views the result. */
    static final int UNATTENDED_PAGES_PER_ROUND = 4;

    private static final int MIN_BATCH = 10;

    /** Some backends need a round trip for each lock. Batches shrink to this time, or they would look like outages. */
    private static final long BATCH_NANOS = Duration.ofSeconds(1).toNanos();

    /** A round starts no further page after this time, so a slow backend gets fewer requests. */
    private static final long ROUND_NANOS = Duration.ofMillis(400).toNanos();

    private final LockSource source;
    private final Timeline timeline;
    private final TimeSource time;
    private final int capacity;
    private final SortedMap<LockName, ObservedLock> locks = new TreeMap<>();
    private final Map<LockName, ObservedLock> watched = new HashMap<>();
    private final Set<LockName> readInRound = new HashSet<>();
    private Set<LockName> wanted = Set.of();
    private @Nullable Pass pass;
    private @Nullable Pass lastPass;
    private int batch = BATCH;
    private boolean complete;
    private boolean failing;

    /** Whether no round has succeeded since a failure or a pause. The scan then describes the last known locks. */
    private boolean interrupted;

    private OptionalLong observedBy = OptionalLong.empty();
    private Scan scan = Snapshot.empty().scan();
    private OptionalLong readAt = OptionalLong.empty();
    private volatile OptionalLong busySince = OptionalLong.empty();

    /** One pass over all names. */
    private final class Pass {
        final long startedAt = time.nanos();
        final Set<LockName> unseen = new HashSet<>(locks.keySet());
        String after = "";
        int read;
        int omitted;
        Duration took = Duration.ZERO;
    }

    LockReader(LockSource source, Timeline timeline, TimeSource time, int capacity) {
        this.source = source;
        this.timeline = timeline;
        this.time = time;
        this.capacity = capacity;
    }

    /** Returns when the batch that is being read was requested. Any thread may call this method. */
    OptionalLong busySince() {
        return busySince;
    }

    /** Reads one round. A failure is part of the result, which then has the last known locks and progress. */
    Snapshot round(Set<LockName> opened, int maxPages) {
        wanted = opened;
        watched.keySet().retainAll(opened);
        readInRound.clear();
        RuntimeException failure = null;
        try {
            long start = time.nanos();
            int pages = 1;
            while (readPage() && pages < maxPages && time.nanos() - start < ROUND_NANOS) {
                pages++;
            }
            read(mostImportant());
            scan = currentScan();
            observedBy = complete ? observedBy : OptionalLong.empty();
            interrupted = false;
        } catch (RuntimeException e) {
            failure = e;
            scan = interrupted ? scan : currentScan();
            interrupt();
        }
        busySince = OptionalLong.empty();
        if (failing != (failure != null)) {
            failing = failure != null;
            timeline.add(
                    failing ? Event.Kind.UNAVAILABLE : Event.Kind.RECOVERED,
                    null,
                    failure == null ? null : failure.getMessage());
        }
        return snapshot(new Snapshot.Reading(readAt, observedBy, failure, false));
    }

    /** Notes that no round follows for some time, and returns the last known locks. */
    Snapshot pause() {
        interrupt();
        return snapshot(new Snapshot.Reading(readAt, observedBy, null, true));
    }

    private void interrupt() {
        pass = null;
        complete = false;
        interrupted = true;
    }

    private Snapshot snapshot(Snapshot.Reading reading) {
        return new Snapshot(List.copyOf(locks.values()), Map.copyOf(watched), scan, reading);
    }

    /** Returns whether the pass has more pages. */
    private boolean readPage() {
        Pass current = pass == null ? new Pass() : pass;
        pass = current;
        busySince = OptionalLong.of(time.nanos());
        int limit = batch;
        List<LockName> names = source.names(current.after, limit);
        read(names);
        readAt = OptionalLong.of(time.nanos());
        current.read += names.size();
        if (names.size() == limit) {
            current.after = names.get(limit - 1).value();
            return true;
        }
        current.unseen.forEach(this::markUnused);
        observedBy = complete ? observedBy : OptionalLong.of(time.nanos());
        current.took = Duration.ofNanos(time.nanos() - current.startedAt);
        lastPass = current;
        pass = null;
        complete = true;
        return false;
    }

    private void markUnused(LockName name) {
        ObservedLock last = locks.remove(name);
        if (last != null) {
            LockInfo empty = new LockInfo(name, 0, List.of(), List.of(), Optional.empty(), false, false);
            ObservedLock lock = new LockTracker(time.nanos(), Map.of()).observe(new LockStatus(empty, Map.of()), last);
            watched.remove(name);
            timeline.addChanges(last, lock, source);
            if (!lock.isIdle()) {
                locks.put(name, lock);
            }
        }
    }

    /** If there are more contended locks than fit into a batch, they take turns. */
    private List<LockName> mostImportant() {
        long now = time.nanos();
        Stream<LockName> contended = locks.values().stream()
                .filter(lock -> lock.isContended()
                        || (lock.claims().leaderless() != null
                                && !lock.waiters().isEmpty()))
                .sorted(Comparator.comparingLong(lock -> lock.readAt() - now))
                .map(ObservedLock::name);
        return Stream.concat(wanted.stream(), contended)
                .filter(name -> !readInRound.contains(name))
                .distinct()
                .limit(batch)
                .toList();
    }

    private void read(List<LockName> names) {
        if (names.isEmpty()) {
            return;
        }
        long start = time.nanos();
        busySince = OptionalLong.of(start);
        List<LockStatus> statuses = source.statusOf(names);
        readAt = OptionalLong.of(time.nanos());
        long fitting = names.size() * BATCH_NANOS / Math.max(1, readAt.getAsLong() - start);
        if (fitting < names.size() || fitting > batch) {
            batch = Math.clamp(fitting, MIN_BATCH, BATCH);
        }
        Map<LockName, JobHistory> jobs = new JobReader(source::statusOf, source.hasClock())
                .jobsIn(statuses.stream().map(LockStatus::info).toList());
        LockTracker tracker = new LockTracker(readAt.getAsLong(), jobs);
        for (LockStatus status : statuses) {
            ObservedLock previous = previous(status.info().name());
            ObservedLock lock = tracker.observe(status, previous);
            if (previous != null) {
                timeline.addChanges(previous, lock, source);
            }
            keep(lock);
        }
    }

    /** A lock that a whole pass did not find was unused at some time during that pass. */
    private @Nullable ObservedLock previous(LockName name) {
        ObservedLock known = locks.getOrDefault(name, watched.get(name));
        boolean wasUnused = known == null && lastPass != null && lastPass.omitted == 0 && locks.size() < capacity;
        return wasUnused && lastPass != null ? unused(name, lastPass.startedAt) : known;
    }

    private void keep(ObservedLock lock) {
        LockName name = lock.name();
        readInRound.add(name);
        if (wanted.contains(name)) {
            watched.put(name, lock);
        }
        if (pass != null) {
            pass.unseen.remove(name);
        }
        boolean isNotable =
                lock.isContended() || lock.deadHolders() > 0 || lock.claims().leaderless() != null;
        if (lock.isIdle()) {
            locks.remove(name);
        } else if (locks.size() < (isNotable ? capacity + capacity / 4 : capacity) || locks.containsKey(name)) {
            locks.put(name, lock);
        } else if (pass != null) {
            pass.omitted++;
        }
    }

    private static ObservedLock unused(LockName name, long at) {
        return new ObservedLock(name, ObservedLock.Claims.NONE, 0, null, at);
    }

    private Scan currentScan() {
        Duration took = lastPass == null ? null : lastPass.took;
        Pass shown = complete ? lastPass : pass;
        return shown == null
                ? new Scan(false, 0, null, took, 0)
                : new Scan(complete, shown.read, complete ? null : shown.after, took, shown.omitted);
    }
}
