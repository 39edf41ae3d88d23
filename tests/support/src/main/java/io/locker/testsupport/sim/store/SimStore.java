package io.locker.testsupport.sim.store;

import io.locker.api.LockName;
import io.locker.protocol.BackendRequest;
import io.locker.protocol.BackendResponse;
import io.locker.spi.LockRecord;
import io.locker.spi.LockRecord.InboxEntry;
import io.locker.spi.Swap;
import io.locker.spi.SwapResult;
import io.locker.spi.UncontendedRelease;
import io.locker.testsupport.sim.world.PlantedBug;
import io.locker.testsupport.sim.world.Trace;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A simulated store: carries out one request at a time, in the order of their arrival. It is right unless a bug is
 * planted in it, and may be made to lose what it was told last.
 */
final class SimStore {
    /** All that the store would find again on its disk. */
    record Disk(Map<String, LockRecord> records, Map<String, SimSessions.Session> sessions, long revision) {}

    /** Brings wake-ups to the processes. */
    interface Waker {
        void wake(String session, LockName name);

        /** Wakes a session for the swap of a process. */
        default void wake(String session, LockName name, LockRecord written, int writer) {
            wake(session, name);
        }
    }

    private final StoreCharacteristics rules;
    private final StoreClock clock;
    private final Trace trace;
    private final StoreWriteChecker ledger;
    private final SimSessions sessions;
    private final Waker waker;
    private final StoreBugs bugs;
    private @Nullable SimGrantPause pause;

    private Map<String, LockRecord> records = new TreeMap<>();

    /** What the disk has of the locks that were changed since the last write that waited for it. */
    private final Map<String, LockRecord> flushed = new TreeMap<>();

    private final Set<Long> writtenRevisions = new TreeSet<>();
    private Runnable afterUnflushed = () -> {};
    private long revision;
    private long entries;
    private boolean down;
    private boolean startedAgain;

    /**
     * Makes an empty store.
     *
     * @param bugs what kind of store it is, and what is wrong with it
     * @param clock its clock
     * @param trace where to note what happens
     * @param ledger who checks what it does
     * @param waker who brings the wake-ups
     */
    SimStore(StoreBugs bugs, StoreClock clock, Trace trace, StoreWriteChecker ledger, Waker waker) {
        this.bugs = bugs;
        this.clock = clock;
        this.trace = trace;
        this.ledger = ledger;
        this.waker = waker;
        rules = bugs.rules();
        sessions = new SimSessions(rules, clock::micros);
        revision = rules.revisions() == StoreCharacteristics.Revisions.COUNTER ? 100 : 0;
    }

    /** Makes this store observe the pauses of its grants. */
    void obey(SimGrantPause grantPause) {
        pause = grantPause;
    }

    boolean has(PlantedBug bug) {
        return rules.has(bug);
    }

    boolean mayLoseWrites() {
        return rules.loses();
    }

    /** Whether a swap was applied with this revision, even if it was lost later. */
    boolean hasWritten(long candidate) {
        return writtenRevisions.contains(candidate);
    }

    SimSessions sessions() {
        return sessions;
    }

    boolean isDown() {
        return down;
    }

    void down(boolean isDown) {
        down = isDown;
        trace.note("store is down", isDown ? 1 : 0, revision);
    }

    private long nextRevision() {
        revision = rules.revisions() == StoreCharacteristics.Revisions.CLOCK && !startedAgain
                ? Math.max(revision + 1, clock.micros())
                : revision + 1;
        return revision;
    }

    /** Carries out a request about locks that a process sent. */
    BackendResponse handle(BackendRequest ask, int process) {
        return switch (ask) {
            case BackendRequest.Read read -> new BackendResponse.CurrentRecord(bugs.seen(record(read.name())));
            case BackendRequest.Post post ->
                new BackendResponse.CurrentRecord(bugs.seen(bugs.seenByPoster(post(post), post, clock.micros())));
            case BackendRequest.Write write -> write(write, process);
            case BackendRequest.OpenSession open -> {
                sessions.open(open.session());
                yield new BackendResponse.Alive(true);
            }
            case BackendRequest.CloseSession close -> {
                sessions.close(close.session());
                yield new BackendResponse.Alive(false);
            }
            case BackendRequest.FindDeadSessions _, BackendRequest.Heartbeat _ ->
                throw new IllegalArgumentException("The store does not support this request. ask=" + ask);
        };
    }

    /**
     * Carries out a heartbeat that looks for the claims of releases, and waits for the disk.
     *
     * @return the locks that have them still; empty if the session is dead
     */
    Optional<Set<LockName>> beat(String session, List<UncontendedRelease> releases) {
        if (!sessions.beat(session)) {
            return Optional.empty();
        }
        flushed.clear();
        Set<LockName> undone = new TreeSet<>(Comparator.comparing(LockName::value));
        for (UncontendedRelease release : releases) {
            String document = kept(release.name()).document();
            if (document != null && document.contains(release.marker())) {
                undone.add(release.name());
            }
        }
        return Optional.of(undone);
    }

    /** Calls back after each write that does not wait for the disk. */
    void afterUnflushed(Runnable callback) {
        afterUnflushed = callback;
    }

    /** Goes back to what the disk has. Sessions live on, and all promises to them still count. */
    void loseUnflushed() {
        trace.note("store loses unflushed writes", flushed.size(), revision);
        flushed.forEach((name, record) -> put(new LockName(name), record));
        flushed.clear();
        ledger.restored(records);
    }

    private BackendResponse write(BackendRequest.Write write, int process) {
        UncontendedRelease release = write.release();
        Swap swap = release == null ? write.swap() : release.swap();
        LockRecord before = kept(swap.name());
        SwapResult result = swap(swap, process, swap.expected());
        if (result.applied()) {
            if (release != null || (swap.expected() == 0 && has(PlantedBug.GRANT_UNFLUSHED))) {
                flushed.putIfAbsent(swap.name().value(), before);
                afterUnflushed.run();
            } else {
                flushed.remove(swap.name().value());
            }
            bugs.again(() -> swap(swap, process, kept(swap.name()).revision()));
        }
        return new BackendResponse.Written(new SwapResult(result.applied(), bugs.seen(result.record())));
    }

    LockRecord kept(LockName name) {
        LockRecord kept = records.get(name.value());
        return kept == null ? LockRecord.ABSENT : kept;
    }

    private LockRecord record(LockName name) {
        return timed(kept(name));
    }

    private LockRecord timed(LockRecord kept) {
        long pausedUntil = pause == null ? 0 : pause.until();
        return rules.hasTime()
                ? new LockRecord(
                        kept.revision(), kept.writtenAt(), kept.document(), kept.inbox(), clock.micros(), pausedUntil)
                : kept;
    }

    private LockRecord post(BackendRequest.Post post) {
        flushed.remove(post.name().value());
        LockRecord before = kept(post.name());
        List<InboxEntry> inbox = new ArrayList<>(before.inbox());
        for (String request : post.requests()) {
            entries = Math.max(entries + 1, clock.micros());
            InboxEntry entry = new InboxEntry(Long.toString(entries), request);
            trace.note("store takes", entries, request);
            ledger.posted(post.name(), entry);
            inbox.add(entry);
        }
        LockRecord after = new LockRecord(before.revision(), before.writtenAt(), before.document(), inbox, 0);
        if (!bugs.losesPost()) {
            bugs.makeSeen(() ->
                    append(post.name(), after.inbox().subList(before.inbox().size(), inbox.size())));
        }
        toWake(post.wake()).forEach(session -> waker.wake(session, post.name()));
        return timed(after);
    }

    private void append(LockName name, List<InboxEntry> arrived) {
        LockRecord before = kept(name);
        List<InboxEntry> inbox = new ArrayList<>(before.inbox());
        inbox.addAll(arrived);
        put(name, new LockRecord(before.revision(), before.writtenAt(), before.document(), inbox, 0));
    }

    private SwapResult swap(Swap swap, int process, long expected) {
        LockRecord before = kept(swap.name());
        boolean matches = before.revision() == expected && bugs.fits(before, swap.taken());
        if ((!matches && !bugs.ignoresExpected(swap)) || (pause != null && pause.refuses(swap))) {
            trace.note("store refuses", process, swap.expected());
            return new SwapResult(false, timed(before));
        }
        long next = bugs.draw(this::nextRevision);
        List<InboxEntry> left = before.inbox().stream()
                .filter(entry -> !swap.taken().ids().contains(entry.id()))
                .toList();
        if (rules.has(PlantedBug.INBOX_DROPPED_AT_SWAP)) {
            left = List.of();
        }
        boolean removes = swap.document() == null;
        long writtenAt = removes || !rules.hasTime() ? 0 : clock.micros();
        LockRecord after = new LockRecord(removes ? 0 : next, writtenAt, swap.document(), left, 0);
        if (!swap.wake().isEmpty() && bugs.failsAfterWaking()) {
            wake(swap, after, process);
            return new SwapResult(false, timed(before));
        }
        trace.note("store writes", next, swap.document());
        put(swap.name(), after);
        writtenRevisions.add(next);
        ledger.written(swap, after, process);
        wake(swap, after, process);
        return new SwapResult(true, timed(after));
    }

    private void put(LockName name, LockRecord record) {
        if (record.isEmpty()) {
            records.remove(name.value());
        } else {
            records.put(name.value(), record);
        }
    }

    private void wake(Swap swap, LockRecord written, int process) {
        toWake(swap.wake()).forEach(session -> waker.wake(session, swap.name(), timed(written), process));
    }

    private List<String> toWake(Set<String> named) {
        if (rules.has(PlantedBug.WAKES_NEVER_SENT) || rules.has(PlantedBug.NO_WAKES_AND_NO_POLL)) {
            return List.of();
        }
        return named.stream().sorted().filter(sessions::isAlive).toList();
    }

    /** What would be found again if the store failed now. */
    Disk disk() {
        return new Disk(new TreeMap<>(records), sessions.copy(), revision);
    }

    /** Goes back to what was on a disk, as a store does that promoted a copy which lagged behind. */
    void restore(Disk disk) {
        trace.note("store goes back", revision, disk.revision);
        records = new TreeMap<>(disk.records);
        flushed.clear();
        sessions.restore(disk.sessions);
        startedAgain = rules.has(PlantedBug.REVISIONS_START_AGAIN);
        revision = startedAgain ? 0 : disk.revision;
        ledger.restored(records);
    }

    /** What the store keeps of locks. */
    Map<String, LockRecord> records() {
        return records;
    }
}
