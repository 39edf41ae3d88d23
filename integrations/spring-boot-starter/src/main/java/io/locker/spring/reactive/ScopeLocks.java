package io.locker.spring.reactive;

import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.api.LockTimeoutException;
import io.locker.internal.holding.BatchableHold;
import io.locker.internal.holding.MultiLockTerms.Wait;
import io.locker.spring.hold.DeadlockWatch;
import io.locker.spring.hold.LockBatch;
import io.locker.spring.hold.LockRequest;
import io.locker.spring.hold.ReentrantHold;
import io.locker.spring.hold.Turns;
import io.locker.spring.method.LockedMethod;
import io.micrometer.observation.Observation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.util.context.ContextView;

/**
 * Takes the locks of one subscription. A lock that an enclosing call or the caller's transaction holds is shared, and
 * the calls that share it take turns. The caller's transaction keeps whatever a call has taken, until it has ended.
 */
final class ScopeLocks {
    /** The value of {@code ObservationThreadLocalAccessor.KEY}, whose class needs an optional library. */
    private static final String OBSERVATION_KEY = "micrometer.observation";

    private final LockedMethod method;
    private final HoldScope scope;
    private final ContextView context;
    private final Executor stages;
    private final StartingThread starting;
    private final @Nullable TransactionHolds ofThread;
    private final long start = System.nanoTime();

    /** What the call has taken from outside its transaction, and gives back unless that keeps it. */
    private final Deque<HoldScope.Release> taken = new ConcurrentLinkedDeque<>();

    private final Queue<ScopedHold> obtained = new ConcurrentLinkedQueue<>();
    private final Queue<Hold> acquired = new ConcurrentLinkedQueue<>();

    /** The locks that the call cannot share, and has yet to acquire. Its steps never overlap. */
    private final List<Lacking> lacking = new ArrayList<>();

    /** A lock to acquire, and what else learns of its hold. */
    private record Lacking(LockRequest request, Consumer<ScopedHold> onGrant) {}

    /** Distinguishes this call's timeout from one that the method itself throws. */
    static final class Busy extends RuntimeException {
        private static final long serialVersionUID = 1L;

        final LockTimeoutException timeout;

        Busy(LockTimeoutException timeout) {
            super(timeout);
            this.timeout = timeout;
        }
    }

    /** The caller must be a user of the scope. */
    ScopeLocks(
            LockedMethod method,
            HoldScope scope,
            ContextView context,
            StartingThread starting,
            @Nullable TransactionHolds ofThread) {
        this.method = method;
        this.scope = scope;
        this.context = context;
        this.starting = starting;
        this.ofThread = ofThread;
        stages = starting.stages();
        scope.atEnd(() -> CompletableFuture.allOf(
                taken.stream().map(HoldScope.Release::start).toArray(CompletableFuture<?>[]::new)));
    }

    /** Adds the locks to the scope, and completes on the {@link StartingThread}. */
    Mono<Void> enter(List<LockRequest> requests) {
        Mono<Void> entered = Flux.fromIterable(requests)
                .concatMap(request -> beforeBorrowing(request)
                        .then(whileOpen(() -> enter(request)))
                        .doOnNext(hold -> scope.add(hold.narrowedTo(request))))
                .then(acquireLacking())
                .onErrorMap(LockTimeoutException.class, Busy::new);
        // After a quick grant, concatMap completes on the subscriber's thread, whichever thread has delivered it.
        return starting.thread() == null ? entered.publishOn(Schedulers.fromExecutor(stages)) : entered;
    }

    /** A turn at a caller's hold excludes parallel calls as a lock does, so the smaller names must come first. */
    private Mono<Void> beforeBorrowing(LockRequest request) {
        return lenders(request).findAny().isPresent() ? acquireLacking() : Mono.empty();
    }

    /** Returns the holds that this call has acquired rather than shared. */
    Collection<Hold> acquired() {
        return acquired;
    }

    /** Passes what the call has taken to its caller's transaction. The caller must be a user of the scope. */
    void passTo(HoldScope transaction) {
        obtained.forEach(transaction::add);
        for (HoldScope.Release release = taken.pollLast(); release != null; release = taken.pollLast()) {
            transaction.atEnd(release);
        }
    }

    /** Runs a step as a user of the scope, so that what it takes is given back. A cancelled call takes nothing. */
    private <T> Mono<T> whileOpen(Supplier<Mono<T>> step) {
        return Mono.defer(() -> {
            if (!scope.join()) {
                return Mono.never();
            }
            try {
                return step.get();
            } finally {
                scope.leaveAtOnce();
            }
        });
    }

    /** Returns a hold that the call can share, or else nothing, and notes the lock as lacking. */
    private Mono<ScopedHold> enter(LockRequest request) {
        HoldScope transaction = scope.transaction();
        if (transaction == null || lenders(request).anyMatch(lender -> transaction.equals(lender.transaction()))) {
            return borrow(request, false).orElseGet(() -> obtain(request));
        }
        // The turn comes first, or else a parallel call would wait at the backend for what the transaction keeps.
        Turns.Turn turn =
                transaction.turnsAt(request.name()).join(request.locked().mode());
        scope.atEnd(() -> end(turn));
        return await(turn.begun(), request)
                .then(whileOpen(() -> transaction
                        .covering(request)
                        .map(Mono::just)
                        .or(() -> borrow(request, true).map(lent -> lent.doOnNext(obtained::add)))
                        .orElseGet(() -> obtain(request))));
    }

    /** Gets a hold that no reactive caller has. */
    private Mono<ScopedHold> obtain(LockRequest request) {
        TransactionHolds thread = ofThread;
        if (thread == null || request.isOneOfSeveral()) {
            return lacks(request, hold -> {});
        }
        Turns.Turn turn = thread.transaction().queue(request);
        taken.addFirst(() -> end(turn));
        return await(turn.begun(), request)
                .then(Mono.defer(() -> starting.await(thread.makeWayFor(request), new CompletableFuture<>())))
                .then(whileOpen(() -> obtainInTurn(request, thread, turn)))
                .doOnNext(obtained::add);
    }

    private Mono<ScopedHold> obtainInTurn(LockRequest request, TransactionHolds thread, Turns.Turn turn) {
        ReentrantHold held = thread.find(request.name());
        if (held == null) {
            thread.checkSnapshot();
            return lacks(request, thread::offer);
        }
        ScopedHold kept = ScopedHold.of(held.hold(), held.permits());
        if (!thread.mayShare(held) || !kept.covers(request)) {
            turn.end();
            return lacks(request, hold -> {});
        }
        if (!thread.borrow(held)) {
            return await(held.futuresEnded(), request).then(whileOpen(() -> obtainInTurn(request, thread, turn)));
        }
        taken.addFirst(() -> thread.release(List.of(held.hold())));
        return Mono.just(kept);
    }

    private Stream<HoldScope> lenders(LockRequest request) {
        return scope.withEnclosing()
                .skip(1)
                .filter(outer -> outer.covering(request).isPresent());
    }

    /**
     * Waits for a turn at the hold of the nearest enclosing call.
     *
     * @param forTransaction whether the turn lasts until the transaction ends, and so must suit its later calls too
     */
    private Optional<Mono<ScopedHold>> borrow(LockRequest request, boolean forTransaction) {
        return lenders(request).filter(HoldScope::join).findFirst().map(lender -> {
            ScopedHold lent = lender.covering(request).orElseThrow();
            Turns.Turn turn = lender.turnsAt(request.name())
                    .join(forTransaction ? lent.mode() : request.locked().mode());
            HoldScope.Release release = () -> end(turn).thenCompose(ended -> lender.leave());
            if (forTransaction) {
                taken.addFirst(release);
            } else {
                scope.atEnd(release);
            }
            return await(turn.begun(), request).thenReturn(lent);
        });
    }

    private static CompletableFuture<Boolean> end(Turns.Turn turn) {
        turn.end();
        return CompletableFuture.completedFuture(true);
    }

    private Mono<Boolean> await(CompletableFuture<Boolean> turn, LockRequest request) {
        Optional<Duration> limit = request.waitingSince(start).options().waitAtMost();
        CompletableFuture<Boolean> begun = turn.isDone() || limit.isEmpty()
                ? turn
                : ReactiveThreads.offEventLoop(
                        () -> turn.copy().orTimeout(limit.get().toNanos(), TimeUnit.NANOSECONDS));
        return starting.await(begun, CompletableFuture.completedFuture(true))
                .onErrorMap(TimeoutException.class, timeout -> request.missedTurn());
    }

    private Mono<ScopedHold> lacks(LockRequest request, Consumer<ScopedHold> onGrant) {
        lacking.add(new Lacking(request, onGrant));
        return Mono.empty();
    }

    /** Acquires the locks that are lacking at the time of the subscription, and adds them to the scope. */
    private Mono<Void> acquireLacking() {
        return Mono.defer(() -> {
            List<Lacking> locks = List.copyOf(lacking);
            lacking.clear();
            if (locks.isEmpty()) {
                return Mono.empty();
            }
            LockBatch batch = LockBatch.of(locks.stream().map(Lacking::request).toList());
            return whileOpen(() -> acquire(batch))
                    .doOnNext(holds -> add(locks, holds))
                    .then();
        });
    }

    private void add(List<Lacking> locks, List<Hold> holds) {
        acquired.addAll(holds);
        for (int i = 0; i < locks.size(); i++) {
            LockRequest request = locks.get(i).request();
            ScopedHold hold = ScopedHold.of(holds.get(i), request.permits());
            locks.get(i).onGrant().accept(hold);
            obtained.add(hold);
            scope.add(hold.narrowedTo(request));
        }
    }

    private Mono<List<Hold>> acquire(LockBatch batch) {
        if (scope.transaction() != null && !method.suspendsTransaction()) {
            ReactiveTransactions.checkSnapshot(method, context);
        }
        boolean first = scope.transaction() == null
                && ofThread == null
                && scope.holds().findAny().isEmpty();
        CompletableFuture<Boolean> busy = new CompletableFuture<>();
        CompletableFuture<List<Hold>> granted = new CompletableFuture<>();
        CompletableFuture<Boolean> unwanted = new CompletableFuture<>();
        boolean mayDeadlock =
                !first || scope.withEnclosing().count() > 1 || batch.requests().size() > 1;
        Consumer<Wait> waits = wait -> {
            CompletableFuture<?> _ = wait.busy().thenRun(() -> busy.complete(true));
            if (mayDeadlock) {
                DeadlockWatch.watch(batch, wait, () -> otherLocks(wait.name()), granted::completeExceptionally);
            }
        };
        CompletableFuture<List<Hold>> claim = ReactiveThreads.offEventLoop(
                () -> (first ? batch : batch.waitingSince(start)).acquireAsync(waits, unwanted, this::inTrace));
        CompletableFuture<?> _ = claim.handle(
                (holds, failure) -> failure == null ? granted.complete(holds) : granted.completeExceptionally(failure));
        taken.addFirst(() -> {
            unwanted.complete(true);
            return ofThread == null
                    ? claim.thenCompose(BatchableHold::releaseAllAsync)
                    : claim.thenCompose(ofThread::release);
        });
        return starting.await(granted, busy);
    }

    private List<Hold> otherLocks(LockName awaited) {
        Stream<Hold> ofScopes = Stream.concat(scope.withEnclosing(), Stream.ofNullable(scope.transaction()))
                .flatMap(HoldScope::holds)
                .filter(held -> held.permits() == 0)
                .map(ScopedHold::hold);
        Stream<Hold> kept = Optional.ofNullable(ofThread).stream()
                .flatMap(TransactionHolds::keptLocks)
                .filter(hold -> !hold.name().equals(awaited));
        return Stream.concat(ofScopes, kept).toList();
    }

    /** Observers look for the caller's observation on the thread, but WebFlux keeps it in the subscriber's context. */
    private <T> T inTrace(Supplier<T> acquire) {
        return context.getOrEmpty(OBSERVATION_KEY).orElse(null) instanceof Observation caller
                ? caller.scoped(acquire)
                : acquire.get();
    }
}
