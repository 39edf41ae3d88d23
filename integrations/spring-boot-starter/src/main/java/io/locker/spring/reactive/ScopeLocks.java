package io.locker.spring.reactive;

import io.locker.api.Hold;
import io.locker.api.LockTimeoutException;
import io.locker.internal.holding.PendingHold;
import io.locker.spring.hold.DeadlockWatch;
import io.locker.spring.hold.LockRequest;
import io.locker.spring.hold.ReentrantHold;
import io.locker.spring.hold.Turns;
import io.locker.spring.method.LockedMethod;
import io.micrometer.observation.Observation;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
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

    private final List<ScopedHold> obtained = new CopyOnWriteArrayList<>();
    private final List<Hold> acquired = new CopyOnWriteArrayList<>();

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

    /** Adds the locks to the scope one after the other, and completes on the {@link StartingThread}. */
    Mono<Void> enter(List<LockRequest> requests) {
        Mono<Void> entered = Flux.fromIterable(requests)
                .concatMap(request ->
                        whileOpen(() -> enter(request)).doOnNext(hold -> scope.add(hold.narrowedTo(request))))
                .onErrorMap(LockTimeoutException.class, Busy::new)
                .then();
        // After a quick grant, concatMap completes on the subscriber's thread, whichever thread has delivered it.
        return starting.thread() == null ? entered.publishOn(Schedulers.fromExecutor(stages)) : entered;
    }

    /** Returns the holds that this call has acquired rather than shared. */
    List<Hold> acquired() {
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
    private Mono<ScopedHold> whileOpen(Supplier<Mono<ScopedHold>> step) {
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
            return acquire(request).doOnNext(obtained::add);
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
            return acquire(request).doOnNext(thread::offer);
        }
        ScopedHold kept = ScopedHold.of(held.hold(), held.permits(), stages);
        if (!thread.mayShare(held) || !kept.covers(request)) {
            turn.end();
            return acquire(request);
        }
        if (!thread.borrow(held)) {
            return await(held.futuresEnded(), request).then(whileOpen(() -> obtainInTurn(request, thread, turn)));
        }
        taken.addFirst(() -> thread.release(held.hold()));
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

    private Mono<ScopedHold> acquire(LockRequest request) {
        if (scope.transaction() != null && !method.suspendsTransaction()) {
            ReactiveTransactions.checkSnapshot(method, context);
        }
        boolean first = scope.transaction() == null
                && ofThread == null
                && scope.holds().findAny().isEmpty();
        CompletableFuture<Boolean> busy = new CompletableFuture<>();
        CompletableFuture<Hold> granted = new CompletableFuture<>();
        CompletableFuture<Boolean> unwanted = new CompletableFuture<>();
        CompletableFuture<Hold> claim = ReactiveThreads.offEventLoop(() -> {
            if (!first || scope.withEnclosing().count() > 1) {
                DeadlockWatch.watch(request, () -> otherLocks(request), granted);
            }
            CompletableFuture<Hold> sent = acquireInTrace(first ? request : request.waitingSince(start));
            CompletableFuture<?> unusedWithdrawal = unwanted.thenRun(() -> sent.cancel(false));
            if (sent instanceof PendingHold pending) {
                CompletableFuture<?> unusedWait = pending.waiting().thenRun(() -> busy.complete(true));
            }
            return sent;
        });
        CompletableFuture<?> unused = claim.handle(
                (hold, failure) -> failure == null ? granted.complete(hold) : granted.completeExceptionally(failure));
        taken.addFirst(() -> {
            unwanted.complete(true);
            return ofThread == null ? claim.thenCompose(Hold::releaseAsync) : claim.thenCompose(ofThread::release);
        });
        return starting.await(granted, busy).map(hold -> {
            acquired.add(hold);
            return ScopedHold.of(hold, request.permits(), stages);
        });
    }

    private List<Hold> otherLocks(LockRequest request) {
        Stream<Hold> ofScopes = Stream.concat(scope.withEnclosing(), Stream.ofNullable(scope.transaction()))
                .flatMap(HoldScope::holds)
                .filter(held -> held.permits() == 0)
                .map(ScopedHold::hold);
        Stream<Hold> kept = Stream.ofNullable(ofThread)
                .flatMap(TransactionHolds::keptLocks)
                .filter(hold -> !hold.name().equals(request.name()));
        return Stream.concat(ofScopes, kept).toList();
    }

    /** Observers look for the caller's observation on the thread, but WebFlux keeps it in the subscriber's context. */
    private CompletableFuture<Hold> acquireInTrace(LockRequest request) {
        return context.getOrEmpty(OBSERVATION_KEY).orElse(null) instanceof Observation caller
                ? caller.scoped(request::acquireAsync)
                : request.acquireAsync();
    }
}
