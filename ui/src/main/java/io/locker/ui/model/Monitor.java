package io.locker.ui.model;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.api.FencingToken;
import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.concurrent.Uninterruptibly;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A monitor of one backend, shared by any number of viewers. Viewers are answered from memory. One thread reads the
 * backend in rounds of bounded size, from a viewer's first request until ten seconds after the last one, or
 * {@linkplain #keepObserving() all the time}. The last known locks outlast a pause, because the next viewer may come
 * while the backend is down. Thread-safe.
 *
 * <p>By default, it tracks 120,000 locks. Beyond that, it has room for 30,000 more that need attention, such as
 * contended locks and those with dead holders.
 *
 * <p>While nobody views it, a monitor that keeps observing polls at about an eighth of its usual rate.
 *
 * <p>The page and {@code locker top} raise an alarm if an election has had no live leader for five seconds. If all
 * candidates are stopped on purpose, a running page still shows that alarm for 15 minutes.
 */
public final class Monitor implements AutoCloseable {
    /** The default polling interval. */
    public static final Duration INTERVAL = Duration.ofSeconds(1);

    /** The default maximum number of locks to track, chosen to fit the heap of the {@code locker} command. */
    public static final int MAX_LOCKS = 120_000;

    static final Duration IDLE = Duration.ofSeconds(10);
    private static final Duration STALLED = Duration.ofSeconds(3);
    private static final Duration MAX_CONFIRMATION = ObservedLock.PERSISTENCE.multipliedBy(3);
    private static final int MAX_WATCHED = 50;

    private final LockSource source;
    private final Duration interval;
    private final TimeSource time;
    private final Timeline timeline;
    private final LockReader reader;
    private final WaiterHistory waiters;
    private final CompletableFuture<Void> closed = new CompletableFuture<>();

    @GuardedBy("this")
    private final Map<LockName, Long> watchedAt = new LinkedHashMap<>();

    @GuardedBy("this")
    private long lookedAt;

    @GuardedBy("this")
    private boolean keepsObserving;

    @GuardedBy("this")
    private boolean reading;

    @GuardedBy("this")
    private Overview overview = new Overview(Snapshot.empty(), null);

    /** Creates a monitor that reads once a second. No I/O. */
    public Monitor(LockSource source) {
        this(source, INTERVAL, TimeSource.system());
    }

    /** Creates a monitor with the given polling interval. No I/O. */
    public Monitor(LockSource source, Duration interval, TimeSource time) {
        this(source, interval, time, MAX_LOCKS);
    }

    /**
     * Creates a monitor with the given polling interval and maximum number of locks to track. Contended locks and those
     * with dead holders may exceed it by a quarter. No I/O.
     */
    public Monitor(LockSource source, Duration interval, TimeSource time, int capacity) {
        this.source = source;
        this.interval = interval;
        this.time = time;
        timeline = new Timeline(time);
        reader = new LockReader(source, timeline, time, capacity);
        waiters = new WaiterHistory(time.nanos());
        lookedAt = time.nanos() - IDLE.toNanos();
    }

    /**
     * Reads all locks on the calling thread. If they show a cycle or an election without a leader, keeps reading until
     * that has ended or has lasted for {@link ObservedLock#PERSISTENCE}.
     *
     * @throws LockException if the backend fails
     */
    public static View readOnce(LockSource source, TimeSource time) {
        LockReader reader = new LockReader(source, new Timeline(time), time, MAX_LOCKS);
        Snapshot snapshot;
        do {
            snapshot = successful(reader.round(Set.of(), LockReader.MAX_PAGES_PER_ROUND));
        } while (!snapshot.scan().complete());
        long scannedAt = time.nanos();
        Overview all = new Overview(snapshot, null);
        while (time.nanos() - scannedAt < MAX_CONFIRMATION.toNanos() && !all.isConclusive()) {
            Uninterruptibly.pause(time, INTERVAL.toNanos());
            all = new Overview(successful(reader.round(Set.of(), 1)), null);
        }
        return new View(source, all, null, time.nanos(), List.of());
    }

    private static Snapshot successful(Snapshot snapshot) {
        if (snapshot.failure() != null) {
            throw snapshot.failure();
        }
        return snapshot;
    }

    /** Returns the view of the visible locks, or of all for null, and keeps the background reader running. No I/O. */
    public View look(@Nullable Predicate<LockName> visible) {
        Overview shared;
        synchronized (this) {
            lookedAt = time.nanos();
            start();
            shared = overview;
        }
        OptionalLong busySince = reader.busySince();
        long now = time.nanos();
        Overview own = visible == null ? shared : new Overview(shared.snapshot(), visible);
        return new View(
                source,
                own,
                error(shared.snapshot(), Duration.ofNanos(now - busySince.orElse(now))),
                now,
                timeline.newestFirst());
    }

    /** Starts the reader, and keeps it running without viewers, in smaller rounds at twice the interval. No I/O. */
    public synchronized void keepObserving() {
        keepsObserving = true;
        start();
    }

    /** Returns whether the reader runs without viewers. */
    public synchronized boolean keepsObserving() {
        return keepsObserving;
    }

    /** Returns the number of blocked waiters of all locks in each {@link WaiterHistory#STEP}, oldest first. */
    public List<OptionalInt> waiterHistory() {
        return waiters.until(time.nanos());
    }

    private static @Nullable String error(Snapshot snapshot, Duration busy) {
        RuntimeException failure = snapshot.failure();
        if (failure != null) {
            return Optional.ofNullable(failure.getMessage()).orElseGet(failure::toString);
        }
        return snapshot.readAt().isPresent() && busy.compareTo(STALLED) > 0
                ? "The backend has not responded to the current read request. seconds=" + busy.toSeconds()
                : null;
    }

    /** Includes a lock in every polling round for the next ten seconds. Only the latest 50 names count. No I/O. */
    public synchronized void watch(LockName name) {
        watchedAt.remove(name);
        watchedAt.put(name, time.nanos());
        if (watchedAt.size() > MAX_WATCHED) {
            watchedAt.remove(watchedAt.keySet().iterator().next());
        }
    }

    /** Returns the backend. */
    public LockSource source() {
        return source;
    }

    /** Adds the break of a hold to the timeline, unless it is already there. No I/O. */
    public void recordBreak(LockName name, FencingToken token, String reason) {
        String client =
                latest().lock(name).flatMap(lock -> lock.clientWith(token)).orElse(null);
        timeline.addBreak(new Event.Subject(name, client, token), reason);
    }

    private synchronized Overview latest() {
        return overview;
    }

    @GuardedBy("this")
    private void start() {
        if (!reading && !closed.isDone()) {
            reading = true;
            timeline.add(Event.Kind.STARTED, null, null);
            DaemonThreads.start("locker-monitor", this::run);
        }
    }

    /** After a long round, the backend still gets half an interval without requests. */
    private void run() {
        try {
            while (isWanted()) {
                long start = time.nanos();
                boolean isViewed = isViewed();
                int pages = isViewed ? LockReader.MAX_PAGES_PER_ROUND : LockReader.UNATTENDED_PAGES_PER_ROUND;
                Overview latest = new Overview(reader.round(watched(), pages), null);
                if (latest.snapshot().failure() == null) {
                    waiters.add(time.nanos(), latest.blockedWaiters());
                }
                publish(latest);
                long period = interval.toNanos() * (isViewed ? 1 : 2);
                long pause = Math.max(period / 2, start + period - time.nanos());
                time.await(time.nanos() + pause, closed);
            }
            publish(new Overview(reader.pause(), null));
            source.close();
        } finally {
            stopped();
        }
    }

    private synchronized boolean isWanted() {
        return !closed.isDone() && (keepsObserving || isViewed());
    }

    private synchronized boolean isViewed() {
        return time.nanos() - lookedAt < IDLE.toNanos();
    }

    private synchronized Set<LockName> watched() {
        long now = time.nanos();
        watchedAt.values().removeIf(at -> now - at >= IDLE.toNanos());
        return Set.copyOf(watchedAt.keySet());
    }

    private synchronized void publish(Overview latest) {
        overview = latest;
    }

    private synchronized void stopped() {
        reading = false;
        if (!overview.snapshot().reading().paused()) {
            overview = new Overview(Snapshot.empty(), null); // the reader has crashed
        }
        timeline.add(Event.Kind.PAUSED, null, null);
    }

    /** Stops the reader and closes the source. */
    @Override
    public void close() {
        closed.complete(null);
        source.close();
    }
}
