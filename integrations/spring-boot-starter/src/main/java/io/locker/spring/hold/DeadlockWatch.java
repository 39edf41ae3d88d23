package io.locker.spring.hold;

import io.locker.api.AcquireOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.DeadlockException;
import io.locker.api.Hold;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.holding.WaitCycleSearch;
import io.locker.spi.TimeSource;
import io.locker.spring.Locked;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Ends a deadlock between {@link Locked} calls, in one process or across several.
 *
 * <p>A thread that waits long for a lock while it holds others publishes that in the backend: for each lock that it
 * holds, the watch takes a shared <i>marker</i> lock whose purpose names the awaited lock. It then follows the markers
 * of other threads. Of the waits in a cycle, only the one with the greatest id fails. Short waits cost no request.
 * Semaphores are left out, because any holder may return a permit.
 */
final class DeadlockWatch {
    private static final Logger LOG = System.getLogger(Locked.class.getName());
    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final String MARKER = "/locker-wait-";
    private static final int LONGEST_PREFIX = 50;

    private final LockRequest request;
    private final List<Hold> held;
    private final String id = UUID.randomUUID().toString();
    private final Edge own;
    private final InterruptScope waiter = new InterruptScope();
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private volatile List<Edge> deadlock = List.of();

    /** The purpose of a marker: the holder of the marked lock waits for the lock that has {@code wantedMarker}. */
    private record Edge(String id, LockMode heldMode, LockMode wantedMode, String wantedMarker) {
        static Edge parse(String purpose) {
            String[] fields = purpose.split(" ", 4);
            return new Edge(fields[0], LockMode.valueOf(fields[1]), LockMode.valueOf(fields[2]), fields[3]);
        }

        String purpose() {
            return String.join(" ", id, heldMode.name(), wantedMode.name(), wantedMarker);
        }

        String describe() {
            return "a thread waits for " + wantedMarker.substring(0, wantedMarker.lastIndexOf(MARKER));
        }
    }

    private DeadlockWatch(LockRequest request, List<Hold> held) {
        this.request = request;
        this.held = held;
        own = edgeFrom(held.get(0));
    }

    /** Acquires a lock for a thread that has the given holds; throws {@link DeadlockException} to end a cycle. */
    static Hold acquire(LockRequest request, List<ReentrantHold> holds) throws InterruptedException {
        List<Hold> locks = holds.stream()
                .filter(held -> !held.isSemaphore())
                .map(ReentrantHold::hold)
                .toList();
        return locks.isEmpty() || request.permits() > 0
                ? request.acquire()
                : new DeadlockWatch(request, locks).acquireWatched();
    }

    private Hold acquireWatched() throws InterruptedException {
        TimeSource time = TimeSource.system();
        TimeSource.Timer timer = time.at(
                time.nanos() + INTERVAL_NANOS, () -> DaemonThreads.start("locker-deadlock-watch", () -> watch(time)));
        try (waiter) {
            return request.acquire();
        } catch (InterruptedException e) {
            if (deadlock.isEmpty()) {
                throw e;
            }
            throw new DeadlockException(deadlock.stream().map(Edge::describe).toList());
        } finally {
            timer.cancel();
            ended.complete(true);
        }
    }

    private void watch(TimeSource time) {
        Map<LockName, Hold> markers = new HashMap<>();
        WaitCycleSearch<Edge> cycles = new WaitCycleSearch<>(own, this::blockers);
        try {
            do {
                List<Edge> cycle = publishAndSearch(markers, cycles);
                if (!cycle.isEmpty()) {
                    deadlock = cycle;
                    waiter.interrupt();
                }
            } while (!time.await(time.nanos() + INTERVAL_NANOS, ended));
        } catch (RuntimeException e) {
            LOG.log(
                    ended.isDone() ? Level.DEBUG : Level.WARNING,
                    "@Locked cannot check this wait for deadlocks; give it a waitTime. name=" + request.name(),
                    e);
        } finally {
            markers.values().forEach(Hold::close);
        }
    }

    private List<Edge> publishAndSearch(Map<LockName, Hold> markers, WaitCycleSearch<Edge> cycles) {
        try {
            for (Hold hold : held) {
                Hold marker = markers.get(hold.name());
                if (marker == null && hold.isValid()) {
                    AcquireOptions options = AcquireOptions.defaults()
                            .purpose(edgeFrom(hold).purpose())
                            .nameTemplate("locker-wait");
                    request.locker()
                            .lock(markerOf(hold.name()))
                            .shared()
                            .tryAcquire(options)
                            .ifPresent(taken -> markers.put(hold.name(), taken));
                } else if (marker != null && !(hold.isValid() && marker.isValid())) {
                    markers.remove(hold.name());
                    marker.close();
                }
            }
            return cycles.search();
        } catch (BackendUnavailableException | OutcomeUnknownException retriedInNextRound) {
            return List.of();
        }
    }

    private Edge edgeFrom(Hold hold) {
        return new Edge(id, hold.mode(), request.locked().mode(), markerOf(request.name()));
    }

    /** Follows only smaller ids, so that the wait with the greatest id is the one that finds the cycle. */
    private List<Edge> blockers(Edge wait) {
        return request.locker().lock(wait.wantedMarker()).inspect().holders().stream()
                .map(holder -> Edge.parse(holder.purpose()))
                .filter(next -> wait.wantedMode().conflictsWith(next.heldMode())
                        && next.id().compareTo(id) <= 0)
                .map(next -> next.id().equals(id) ? own : next)
                .toList();
    }

    /** A marker begins like its lock, so that access rules by prefix cover it, and is short enough for a purpose. */
    private static String markerOf(LockName name) {
        int[] prefix = name.value().codePoints().limit(LONGEST_PREFIX).toArray();
        UUID digest = UUID.nameUUIDFromBytes(name.value().getBytes(StandardCharsets.UTF_8));
        return new String(prefix, 0, prefix.length) + MARKER + Long.toHexString(digest.getLeastSignificantBits());
    }
}
