package io.locker.jdbc.failover;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.concurrent.Futures;
import io.locker.internal.store.BatchingStore.Outcome;
import io.locker.internal.store.BatchingStore.Write;
import io.locker.jdbc.failover.ServerRecordStore.Reading;
import io.locker.spi.BackendUri;
import io.locker.spi.LockRecord;
import io.locker.spi.StoreSessions;
import io.locker.spi.Swap;
import io.locker.spi.SwapResult;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Pauses a database's grants after a change of its server that can have lost confirmed commits. This class is
 * thread-safe.
 *
 * <p>A client compares the server with the store's {@link ServerRecord} before its first grant. From then on, each
 * heartbeat and each write with a new grant carries the condition that the server is still the same. So a change is
 * noticed behind a pooler too, and before anything is granted. The client then compares again. The first one to find
 * the change records the pause, for the longest lease of the stored sessions and its own. A client that knew the former
 * server raises that length to its own lease.
 *
 * <p>Until the pause ends, this class refuses new grants, and records carry {@link LockRecord#pausedUntil}. The lock
 * state machine does the rest. Installed functions do not change, so clients that know no pause grant as before.
 */
public final class FailoverPause implements ServerConditions {
    /** The name of the address parameter that limits the pause. */
    public static final String PARAMETER = "maxGrantPause";

    private static final Duration LONGEST_LIMIT = Duration.ofDays(365);

    /** A round fails only if the server or the record changes meanwhile. */
    private static final int MOST_ROUNDS = 4;

    private final ServerRecordStore database;
    private final long limit;
    private final TimeSource time;

    /** The nanoseconds after which a call sends no further write, because each may take a whole request timeout. */
    private final long patience;

    private final WatchedSessions sessions = new WatchedSessions(this);
    private final AtomicReference<@Nullable View> view = new AtomicReference<>();

    /** The result of a comparison. The end of the pause is 0 if there was none at that time. */
    private record View(ServerRecord record, String isSame, long pausedUntil) {}

    /** Creates the pause of a client that accepts one up to a limit, or any if that is null. No I/O. */
    public FailoverPause(
            ServerRecordStore database, @Nullable Duration limit, Duration requestTimeout, TimeSource time) {
        this.database = database;
        this.time = time;
        patience = requestTimeout.toNanos() / 2;
        this.limit = limit == null ? Long.MAX_VALUE : TimeUnit.MICROSECONDS.convert(limit);
    }

    /** Reads the limit from an address. */
    public static Optional<Duration> limitOf(BackendUri address, String parameter) {
        return address.duration(parameter, TimeUnit.SECONDS, Duration.ZERO, LONGEST_LIMIT);
    }

    /** Refuses a limit that no address could set. */
    public static void checkLimit(@Nullable Duration limit) {
        if (limit != null && (limit.isNegative() || limit.compareTo(LONGEST_LIMIT) > 0)) {
            throw new IllegalArgumentException("The longest pause must be from 0 to 365 days. maxGrantPause=" + limit);
        }
    }

    /** Returns the sessions through which this class learns the client's leases, and notices a change. Call it once. */
    public StoreSessions watch(StoreSessions stored) {
        return limit == 0 ? stored : sessions.around(stored);
    }

    /** A thread may have compared just before another one found the pause, hence "false". */
    @Override
    public Optional<String> ofSwaps(Stream<Swap> swaps) {
        View known = view.get();
        return known == null || swaps.noneMatch(Swap::makesGrant)
                ? Optional.empty()
                : Optional.of(known.pausedUntil == 0 ? known.isSame : "1 = 0");
    }

    @Override
    public Optional<String> ofHeartbeat() {
        return sessions.suspectsChange()
                ? Optional.empty()
                : Optional.ofNullable(view.get()).map(View::isSame);
    }

    /** Returns a record with the end of the pause, if this client knows of one. */
    public LockRecord mark(LockRecord record) {
        View known = view.get();
        return known == null || known.pausedUntil <= record.now()
                ? record
                : new LockRecord(
                        record.revision(),
                        record.writtenAt(),
                        record.document(),
                        record.inbox(),
                        record.now(),
                        known.pausedUntil);
    }

    private SwapResult mark(SwapResult result) {
        LockRecord marked = mark(result.record());
        return marked.isPaused() ? new SwapResult(result.applied(), marked) : result;
    }

    /** Sends a swap, or refuses it with the present record if it makes a grant during the pause. */
    public SwapResult swap(Swap swap, Supplier<SwapResult> send, Function<LockName, LockRecord> read) {
        return mark(unlessHeldBack(swap.makesGrant(), send, () -> new SwapResult(false, read.apply(swap.name()))));
    }

    /** Sends a batch, or leaves all its writes to {@link #swap} if one makes a grant during the pause. */
    public List<Outcome> writeAll(List<Write> writes, Supplier<List<Outcome>> send) {
        boolean grants = writes.stream().anyMatch(write -> write.swap().makesGrant());
        return unlessHeldBack(grants, send, () -> Collections.nCopies(writes.size(), Outcome.LEFT_OUT)).stream()
                .map(this::mark)
                .toList();
    }

    private Outcome mark(Outcome outcome) {
        SwapResult result = outcome.result();
        return result == null ? outcome : Outcome.of(mark(result));
    }

    /** A write without a grant can fail too, because it may share its statement with one that has a grant. */
    private <T> T unlessHeldBack(boolean grants, Supplier<T> send, Supplier<T> refusal) {
        long start = time.nanos();
        for (int round = 1; ; round++) {
            if (grants && needsComparison()) {
                if (compare(start) != 0) {
                    return refusal.get();
                }
                requireTimeLeft(start);
            }
            try {
                return send.get();
            } catch (BackendUnavailableException failure) {
                if (round == MOST_ROUNDS || !isUnmetCondition(failure)) {
                    throw failure;
                }
                awaitComparison(start);
            }
        }
    }

    /** The comparison has a thread of its own, because each of its requests may wait for a standby or a connection. */
    private void awaitComparison(long start) {
        CompletableFuture<Long> compared = CompletableFuture.supplyAsync(
                () -> compare(time.nanos()), task -> DaemonThreads.start("locker-failover", task));
        if (!time.await(start + patience, compared)) {
            throw tooSlow();
        }
        long _ = Futures.join(compared);
        requireTimeLeft(start);
    }

    private boolean needsComparison() {
        View known = view.get();
        return limit != 0 && (known == null || known.pausedUntil != 0);
    }

    private void requireTimeLeft(long start) {
        if (time.nanos() - start > patience) {
            throw tooSlow();
        }
    }

    private static BackendUnavailableException tooSlow() {
        return new BackendUnavailableException(
                "The database has been too slow to confirm which server has Locker's data; try again.", null);
    }

    boolean isUnmetCondition(LockException failure) {
        return database.isUnmetCondition(failure);
    }

    boolean knowsServer() {
        return view.get() != null;
    }

    /** Looks for a pause that no grant or heartbeat of this client has revealed. A user may lack the rights for it. */
    public void look() {
        try {
            if (limit != 0) {
                compare(time.nanos());
            }
        } catch (LockException e) {
            // The next grant or heartbeat compares again, and a grant reports the failure.
        }
    }

    /** Brings the record and this client's view up to date, and returns the end of the pause or 0. */
    private long compare(long start) {
        for (int round = 1; round <= MOST_ROUNDS; round++) {
            View before = view.get();
            Reading reading = database.read();
            ServerRecord former = before == null
                            || before.record
                                    .server()
                                    .id()
                                    .equals(reading.server().id())
                    ? null
                    : before.record;
            ServerRecord record = recordAfter(reading, former);
            if (!record.isStoredAs(reading.stored())) {
                database.replace(reading, record.encode());
                requireTimeLeft(start);
                continue;
            }
            long end = record.since() + Math.min(limit, record.length());
            View found = new View(record, reading.isSame(), end > reading.now() ? end : 0);
            // If another thread was faster, its reading may be the later one.
            if (view.compareAndSet(before, found) || found.equals(view.get())) {
                sessions.onCompared(former != null);
                return found.pausedUntil;
            }
        }
        throw new BackendUnavailableException(
                "Locker cannot record which server has its data; check that all requests reach one primary.", null);
    }

    /**
     * The lag that loses grants can lose the record too, or the news that commits no longer wait. So what this client
     * has read on a former server counts as well, unless it may be older than the stored record.
     */
    private ServerRecord recordAfter(Reading reading, @Nullable ServerRecord former) {
        long own = sessions.longestLease();
        long lease = Math.max(own, reading.longestLease());
        Optional<ServerRecord> stored = ServerRecord.decode(reading.stored());
        ServerRecord record = stored.isPresent()
                ? stored.get().movedTo(reading.server(), reading.now(), lease)
                : new ServerRecord(reading.server(), 0, 0);
        if (former != null
                && reading.server().mayLackCommitsOf(former.server())
                && record.since() <= former.since()
                && (stored.isEmpty() || sessions.haveKeptWatch())) {
            record = former.movedTo(reading.server(), reading.now(), lease);
        }
        return former != null || record.length() == 0 ? record.covering(own) : record;
    }
}
