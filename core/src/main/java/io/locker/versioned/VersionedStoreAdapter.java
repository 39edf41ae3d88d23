package io.locker.versioned;

import io.locker.api.LockName;
import io.locker.internal.store.BatchingStore;
import io.locker.internal.store.MeasuredClock;
import io.locker.internal.work.InterruptSwitch;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.Capabilities;
import io.locker.spi.Capability;
import io.locker.spi.ChangeFeed;
import io.locker.spi.LockRecord;
import io.locker.spi.RecordListing;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreProfile;
import io.locker.spi.StoreSessions;
import io.locker.spi.Swap;
import io.locker.spi.SwapResult;
import io.locker.spi.UncontendedRelease;
import io.locker.spi.VersionedStore;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A {@link StoreBackend} on a {@link VersionedStore}. It assembles the parts that do the work.
 *
 * <p>A proxy can send a write to the primary, and the next read to a replica that lags. Nothing fails, so the client
 * gets no sign of it. Each of Locker's decisions therefore rests on a conditional write, or on a <i>fresh read</i>,
 * which only the primary can answer.
 *
 * <p>On a versioned store, every grant and every end of a session is a conditional write. If such a write is based on a
 * stale read, it simply fails. But the client also draws these conclusions from reads alone, so they need a fresh read:
 *
 * <ul>
 *   <li>A new key's revision exceeds the revision floor. If the read were stale, a token could fall, if the clock is
 *       also behind the revision of the deleted key.
 *   <li>A waiter has been granted the lock. If the read were stale, the waiter would learn of its grant late, or accept
 *       a grant that has been broken since.
 *   <li>A compare-and-set must be refused, or the lock no longer has the client's claim. If the read were stale,
 *       {@code tryAcquire} could fail needlessly, a hold could end early, or a released claim could stay.
 *   <li>A write with an unknown outcome was not applied. If the read were stale, an unwanted claim could block the
 *       lock.
 *   <li>Its own session is already closed. If the read were stale, the session would last until it expires.
 *   <li>A job is not due. If the read were stale, a run could be skipped after the job's record was reset.
 *   <li>A client is the current holder, in {@code inspect} and so in {@code ClaimThenVerify}. If the read were stale,
 *       an old holder could pass for the current one.
 * </ul>
 *
 * <p>Conditional writes could replace these reads. But then every poll of a waiter would conflict with the holder's
 * writes, and all new locks would conflict with each other at the revision floor.
 *
 * <h2>The parts</h2>
 *
 * <p>A call passes from this class through {@code LockRecords}, {@code LockWriter} and {@code StoreClient} to the
 * store, whose {@link StoreRunner} sends the request. Read those first.
 *
 * <dl>
 *   <dt>Opening and examining
 *   <dd>{@code Opening} retries the steps, and {@code ConditionProbe} tests the server's conditions.
 *       {@code StoreExaminer} and {@code WriteRace} serve {@code locker doctor}.
 *   <dt>The format
 *   <dd>{@code Keys}, {@code ValueHeader} and {@code LockValue}.
 *   <dt>Writing a lock
 *   <dd>{@code LockRecords} repeats a change until it is decided, and {@code LockWriter} makes one attempt.
 *       {@code VersionCache} guesses the {@code KnownLock} to replace, and {@code RevisionFloor} issues the revision.
 *       {@code ReleaseWatch} repairs the releases that a failover has undone.
 *   <dt>Taking turns with other clients
 *   <dd>{@code Contentions} has the {@code Contention} of each lock, which decides when to write and when to
 *       {@code Knock}. {@code FeedRelay} turns a change feed into wake-ups.
 *   <dt>Reading many keys
 *   <dd>{@code LockListing}, with {@code BatchReader} and {@code SortedScans}.
 *   <dt>Sessions
 *   <dd>{@code VersionedSessions} renews this client's. {@code SessionWatch} finds the expired ones of others, and
 *       {@code SessionEnds} proves their end.
 *   <dt>Cleaning up
 *   <dd>{@code FreeLocks} deletes the keys of free locks, at the latest when a closing client's {@code OpenCalls} have
 *       ended. {@code Sweeper} follows a {@code SweepCursor} to what dead clients have left. Each runs as a
 *       {@code BackgroundTask}.
 *   <dt>Requests
 *   <dd>{@code StoreClient} is the adapter's way to the store. {@code SharedWrites} combines writes, and
 *       {@code BatchWatch} tells a blocked batch from a pause. {@link StoreRunner} adds threads and retries, with a
 *       {@code Lane} for each limit and a {@code PoolProbe} against dead connections. {@code PlainStore} gives a runner
 *       to a store that has none.
 *   <dt>Time
 *   <dd>{@code Timing} is the client's clock and timeout, {@code Deadline} the time of one call, and {@code Latency}
 *       the store's recent speed. {@code StoreTime} bounds the server's clock.
 * </dl>
 */
final class VersionedStoreAdapter implements StoreBackend, BatchingStore, MeasuredClock, InterruptSwitch.Store {
    private static final int MIN_VALUE_BYTES = 16_384;
    private static final Duration POLL_WITH_FEED = Duration.ofMillis(500);
    private static final Duration POLL_WITHOUT_FEED = Duration.ofMillis(100);
    private static final Duration QUIET_POLL = Duration.ofSeconds(1);

    private final StoreClient client;
    private final StoreTime time;
    private final RevisionFloor floor;
    private final FreeLocks freeLocks;
    private final LockRecords records;
    private final BatchSwaps batches;
    private final LockListing listing;
    private final ReleaseWatch releases;
    private final VersionedSessions sessions;
    private final Capabilities capabilities;
    private final boolean closedByInterrupt;
    private final AtomicBoolean closed = new AtomicBoolean();

    VersionedStoreAdapter(VersionedStore store, OpenRequest request, Timing timing) {
        capabilities = capabilitiesOf(store);
        closedByInterrupt = store instanceof InterruptSwitch.Store file && file.isClosedByInterrupt();
        client = new StoreClient(store, request, timing);
        time = new StoreTime(store, request.time());
        floor = new RevisionFloor(client, time);
        VersionCache cache = new VersionCache();
        freeLocks = new FreeLocks(client, floor, cache);
        records = new LockRecords(client, time, floor, cache, freeLocks);
        batches = new BatchSwaps(client, time, cache, freeLocks, records);
        listing = new LockListing(client, time, records);
        releases = new ReleaseWatch(client, records);
        sessions = new VersionedSessions(client, time, records, freeLocks, releases);
    }

    private static Capabilities capabilitiesOf(VersionedStore store) {
        if (store.maxValueBytes() < MIN_VALUE_BYTES) {
            throw new IllegalArgumentException("The store's values are too small for locks. maxValueBytes="
                    + store.maxValueBytes() + " minimum=" + MIN_VALUE_BYTES);
        }
        Set<Capability> can = EnumSet.of(Capability.FENCED, Capability.FIFO, Capability.SHARED);
        store.clock().ifPresent(clock -> can.add(Capability.STORE_TIME));
        store.changeFeed().ifPresent(feed -> can.add(Capability.PUSH));
        if (store.isDurable()) {
            can.add(Capability.DURABLE);
        }
        Duration poll = can.contains(Capability.PUSH) && !hasLateFeed(store) ? POLL_WITH_FEED : POLL_WITHOUT_FEED;
        // A character takes up to three bytes, and claims may fill half of a value.
        return new Capabilities(can, poll, store.maxValueBytes() / 6);
    }

    private static boolean hasLateFeed(VersionedStore store) {
        return store.changeFeed().filter(ChangeFeed::isLate).isPresent();
    }

    /** Tests the server, and creates the floor if it is missing. */
    void setUp() {
        client.verifyConditions();
        if (!isSetUp()) {
            client.opening(deadline -> {
                floor.raiseTo(0, deadline);
                return true;
            });
        }
        client.verifyBulkWrites();
    }

    /** Returns whether a client has opened this store before. */
    boolean isSetUp() {
        return client.opening(this::isSetUp);
    }

    private boolean isSetUp(Deadline deadline) {
        boolean exists = floor.refresh(deadline);
        time.refresh(deadline);
        time.earliest(); // fails now, and not after a write, if the server reports no time
        return exists;
    }

    @Override
    public Capabilities capabilities() {
        return capabilities;
    }

    @Override
    public boolean wasReached() {
        return true;
    }

    @Override
    public boolean isClosedByInterrupt() {
        return closedByInterrupt;
    }

    @Override
    public StoreProfile profile() {
        StoreProfile profile = StoreProfile.DEFAULT
                .withClockUncertainty(time.uncertainty())
                .withConflictingPosts()
                .withQuietPollInterval(QUIET_POLL)
                .withMaxRecordBytes(client.store().maxValueBytes());
        profile = hasLateFeed(client.store()) ? profile.withLateWakeUps() : profile;
        return time.exists() ? profile.withLatestTime(time::latest) : profile;
    }

    @Override
    public boolean narrowTimeBounds() {
        if (!time.isFine() || client.latency().hasSlowReads()) {
            return false;
        }
        time.narrowBounds(client.newDeadline());
        return true;
    }

    @Override
    public LockRecord read(LockName name) {
        return records.read(name);
    }

    @Override
    public List<LockRecord> readAll(List<LockName> names) {
        return listing.readAll(names);
    }

    @Override
    public LockRecord post(LockName name, List<String> requests, Set<String> wake) {
        return records.post(name, requests, wake);
    }

    @Override
    public SwapResult compareAndSet(Swap swap) {
        return records.compareAndSet(swap, true);
    }

    @Override
    public SwapResult release(UncontendedRelease release) {
        return releases.release(release);
    }

    @Override
    public int maxBatch() {
        return batches.maxBatch();
    }

    @Override
    public List<Outcome> writeAll(List<Write> writes) {
        return batches.writeAll(writes, releases::checkLater);
    }

    @Override
    public List<LockName> names(String prefix, String after, int limit) {
        return listing.names(prefix, after, limit);
    }

    @Override
    public Optional<RecordListing> listing() {
        return Optional.of(listing);
    }

    @Override
    public StoreSessions sessions() {
        return sessions;
    }

    @Override
    public void suspend() {
        client.store().suspend();
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            try {
                sessions.stop();
                releases.close();
                records.close();
                freeLocks.close();
            } finally {
                client.store().close();
            }
        }
    }
}
