package io.locker.merging;

import io.locker.api.DeadlockException;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.api.LockInfo;
import io.locker.api.LockName;
import io.locker.internal.failure.Backoff;
import io.locker.internal.holding.WaitCycleSearch;
import io.locker.merging.WorkClaimSender.ClaimOutcome;
import io.locker.merging.WorkClaimSender.WorkClaim;
import io.locker.spi.TimeSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds cycles of workers and computations that wait for each other, in any number of clients.
 *
 * <p>A worker that has waited for a while queues a <em>marker</em> behind its own hold: a claim whose purpose names the
 * awaited lock. It then follows the markers of other holders. The worker with the least name in the cycle fails.
 *
 * <p>Merged work has no default time limit, because any value would break some correct computation. Instead, Locker
 * detects workers that wait for each other in a cycle. It uses claims for that, because claims work on every backend,
 * and end with their session.
 */
final class NestedWaits {
    private static final Backoff SEARCH_DELAY = Backoff.ofMillis(250, 2_000);

    /** No holder knows this kind of work, so none settles a marker. */
    private static final String MARKER_WORK = "marker1:";

    private static final Pattern MARKER = Pattern.compile("call [0-9]+ of hold ([0-9]+) waits for (.+)");

    private final WorkClaimSender claims;
    private final Map<Thread, Worker> workers = new ConcurrentHashMap<>();
    private final AtomicLong calls = new AtomicLong();

    /** A program's code that runs under the hold of a name. */
    record Worker(LockName name, Hold hold) {}

    private record Edge(String from, String to, String marker) {}

    NestedWaits(WorkClaimSender claims) {
        this.claims = claims;
    }

    /** Returns the worker that the calling thread runs, or null. */
    @Nullable
    Worker current() {
        return workers.get(Thread.currentThread());
    }

    /** Sets the worker that the calling thread runs, and returns the previous one. */
    @Nullable
    Worker setCurrent(@Nullable Worker worker) {
        return worker == null ? workers.remove(Thread.currentThread()) : workers.put(Thread.currentThread(), worker);
    }

    /** Searches for a cycle until {@code answer} completes. */
    void watch(Worker worker, LockName awaited, CompletableFuture<?> answer, Consumer<DeadlockException> onCycle) {
        new Search(worker, awaited, answer, onCycle).schedule();
    }

    /** The steps of a search run one after the other. */
    private final class Search {
        private final Worker worker;
        private final Edge own;
        private final WaitCycleSearch<Edge> cycles;
        private final CompletableFuture<?> answer;
        private final Consumer<DeadlockException> onCycle;
        private @Nullable WorkClaim marker;
        private int steps;

        Search(Worker worker, LockName awaited, CompletableFuture<?> answer, Consumer<DeadlockException> onCycle) {
            this.worker = worker;
            this.answer = answer;
            this.onCycle = onCycle;
            String purpose = "call " + calls.incrementAndGet() + " of hold "
                    + worker.hold().token().value() + " waits for " + awaited.value();
            own = new Edge(worker.name().value(), awaited.value(), purpose);
            cycles = new WaitCycleSearch<>(own, this::blockers);
        }

        void schedule() {
            steps++;
            TimeSource time = claims.threadTime();
            time.at(time.nanos() + SEARCH_DELAY.delay(cycles.hasSuspect() ? 1 : steps), () -> {
                if (!answer.isDone()) {
                    claims.workers().execute(this::step);
                }
            });
        }

        private void step() {
            if (claims.isClosed() || !worker.hold().isValid()) {
                return;
            }
            List<Edge> cycle;
            try {
                queueMarker();
                cycle = cycles.search();
            } catch (LockException | IllegalStateException e) {
                cycle = List.of();
            }
            if (!cycle.isEmpty()) {
                onCycle.accept(new DeadlockException(cycle.stream()
                        .map(edge -> edge.from() + " waits for " + edge.to())
                        .toList()));
            } else {
                schedule();
            }
        }

        private void queueMarker() {
            if (marker != null && !marker.outcome().isDone()) {
                return;
            }
            WorkClaim claim = claims.claim(worker.name(), MARKER_WORK, own.marker(), false);
            marker = claim;
            CompletableFuture<?> _ = answer.whenComplete((result, failure) -> claim.withdraw());
            CompletableFuture<?> _ = claim.outcome()
                    .thenAcceptAsync(
                            outcome -> {
                                if (outcome instanceof ClaimOutcome.Granted granted) {
                                    CompletableFuture<?> _ = granted.turn().release();
                                }
                            },
                            claims.background());
        }

        /** Follows only greater names, so that the worker with the least name is the one that finds the cycle. */
        private List<Edge> blockers(Edge wait) {
            int order = wait.to().compareTo(own.from());
            Edge next = order == 0 ? own : order > 0 ? edgeFrom(wait.to()) : null;
            return next == null ? List.of() : List.of(next);
        }
    }

    private @Nullable Edge edgeFrom(String name) {
        LockInfo lock = claims.inspect(new LockName(name));
        List<String> tokens = lock.holders().stream()
                .map(holder -> Long.toString(holder.token().value()))
                .toList();
        for (LockInfo.Waiter waiter : lock.waiters()) {
            Matcher marker = MARKER.matcher(waiter.purpose());
            if (marker.matches() && tokens.contains(marker.group(1))) {
                return new Edge(name, marker.group(2), waiter.purpose());
            }
        }
        return null;
    }
}
