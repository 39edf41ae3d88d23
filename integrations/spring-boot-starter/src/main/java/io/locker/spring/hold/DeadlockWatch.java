package io.locker.spring.hold;

import io.locker.api.AcquireOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.DeadlockException;
import io.locker.api.Hold;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.holding.InterruptScope;
import io.locker.internal.holding.MultiLockTerms.Wait;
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
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Ends a deadlock between {@link Locked} calls, in one process or across several.
 *
 * <p>A thread that waits long for a lock while it holds others publishes that in the backend: for each lock that it
 * holds, the watch takes a shared <i>marker</i> lock whose purpose names the awaited lock. It then follows the markers
 * of other threads. Of the waits in a cycle, only the one with the greatest id fails. Short waits cost no request.
 * Semaphores are left out, because any holder may return a permit.
 *
 * <p>The client's own deadlock detection would not do: on a store, it sees only the claims of one process. A time limit
 * would end a deadlock too, but also waits that are merely long.
 */
public final class DeadlockWatch {
    private static final Logger LOG = System.getLogger(Locked.class.getName());
    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final String MARKER = "/locker-wait-";
    private static final int LONGEST_PREFIX = 50;

    private final LockRequest request;
    private final LockName awaited;
    private final Supplier<List<Hold>> held;
    private final String id = UUID.randomUUID().toString();
    private final Edge own;
    private final Consumer<DeadlockException> endWait;
    private final CompletableFuture<?> ended;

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

    private DeadlockWatch(
            LockRequest request, Wait wait, Supplier<List<Hold>> others, Consumer<DeadlockException> endWait) {
        this.request = request;
        awaited = wait.name();
        ended = wait.ended();
        held = () ->
                Stream.concat(others.get().stream(), wait.held().get().stream()).toList();
        this.endWait = endWait;
        own = edgeFrom(LockMode.EXCLUSIVE);
    }

    /** Acquires locks for a thread that has the given holds; throws {@link DeadlockException} to end a cycle. */
    static List<Hold> acquire(LockBatch batch, List<ReentrantHold> holds, Consumer<Wait> waits)
            throws InterruptedException {
        List<Hold> locks = holds.stream()
                .filter(held -> !held.isSemaphore())
                .map(ReentrantHold::hold)
                .toList();
        if (locks.isEmpty() && batch.requests().size() == 1) {
            return batch.acquire(waits);
        }
        AtomicReference<@Nullable DeadlockException> deadlock = new AtomicReference<>();
        InterruptScope waiter = new InterruptScope();
        Consumer<DeadlockException> endWait = found -> {
            deadlock.set(found);
            waiter.interrupt();
        };
        try (waiter) {
            return batch.acquire(waits.andThen(wait -> watch(batch, wait, () -> locks, endWait)));
        } catch (InterruptedException e) {
            DeadlockException found = deadlock.get();
            if (found == null) {
                throw e;
            }
            found.fillInStackTrace();
            throw found;
        }
    }

    /**
     * Watches one wait of a batch.
     *
     * @param others the locks outside the batch that are not released before the wait ends; more may join them
     * @param endWait ends the wait, which is part of a cycle
     */
    public static void watch(
            LockBatch batch, Wait wait, Supplier<List<Hold>> others, Consumer<DeadlockException> endWait) {
        if (batch.first().permits() == 0) {
            new DeadlockWatch(batch.first(), wait, others, endWait).start();
        }
    }

    private void start() {
        TimeSource time = TimeSource.system();
        TimeSource.Timer timer = time.at(time.nanos() + INTERVAL_NANOS, () -> {
            if (held.get().isEmpty()) {
                start();
            } else {
                DaemonThreads.start("locker-deadlock-watch", () -> watch(time));
            }
        });
        CompletableFuture<?> _ = ended.thenRun(timer::cancel);
    }

    private void watch(TimeSource time) {
        Map<LockName, Hold> markers = new HashMap<>();
        WaitCycleSearch<Edge> cycles = new WaitCycleSearch<>(own, this::blockers);
        try {
            do {
                List<Edge> cycle = publishAndSearch(markers, cycles);
                if (!cycle.isEmpty()) {
                    endWait.accept(new DeadlockException(
                            cycle.stream().map(Edge::describe).toList()));
                }
            } while (!time.await(time.nanos() + INTERVAL_NANOS, ended));
        } catch (RuntimeException e) {
            LOG.log(
                    ended.isDone() ? Level.DEBUG : Level.WARNING,
                    "@Locked cannot check this wait for deadlocks; give it a waitTime. name=" + awaited,
                    e);
        } finally {
            markers.values().forEach(Hold::close);
        }
    }

    private List<Edge> publishAndSearch(Map<LockName, Hold> markers, WaitCycleSearch<Edge> cycles) {
        try {
            for (Hold hold : held.get()) {
                Hold marker = markers.get(hold.name());
                if (marker == null && hold.isValid()) {
                    AcquireOptions options = AcquireOptions.defaults()
                            .purpose(edgeFrom(hold.mode()).purpose())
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

    private Edge edgeFrom(LockMode heldMode) {
        return new Edge(id, heldMode, request.locked().mode(), markerOf(awaited));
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
