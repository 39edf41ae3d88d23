package io.locker.spring.reactive;

import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.internal.framework.OwnTransaction;
import io.locker.spring.hold.LockRequest;
import io.locker.spring.hold.Turns;
import java.time.Duration;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.util.context.ContextView;

/**
 * The holds of one subscription or of one reactive transaction, with a count of all that use them: the work, its
 * threads and coroutines, its transactions, its nested calls and the body of its response. The last user to leave ends
 * the scope. The subscriber's context carries the scope of the innermost call.
 */
final class HoldScope {
    private static final AtomicInteger OPEN = new AtomicInteger();

    private final @Nullable HoldScope enclosing;
    private final @Nullable HoldScope transaction;
    private final OwnTransaction ownTransaction = new OwnTransaction();
    private final AtomicInteger users = new AtomicInteger(1);
    private final Queue<ScopedHold> holds = new ConcurrentLinkedQueue<>();
    private final Map<LockName, Queue<ScopedHold>> byName = new ConcurrentHashMap<>();
    private final Map<LockName, Turns> turns = new ConcurrentHashMap<>();
    private final Deque<Release> releases = new ConcurrentLinkedDeque<>();
    private final Map<Object, Object> transactions = new ConcurrentHashMap<>();
    private final Set<CompletableFuture<?>> coroutines = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<Boolean> idle = new CompletableFuture<>();
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();

    private final long start = System.nanoTime();

    /** A request of the scope's call, all of which have the same wait time; null if the scope takes no locks. */
    private volatile @Nullable LockRequest request;

    /** Gives back what a scope has taken, without blocking. */
    interface Release {
        CompletableFuture<?> start();
    }

    /**
     * Creates a scope whose creator is its first user.
     *
     * @param enclosing the scope of the call whose work makes this call
     * @param transaction the scope of the caller's transaction
     */
    HoldScope(@Nullable HoldScope enclosing, @Nullable HoldScope transaction) {
        this.enclosing =
                enclosing == null ? null : enclosing.withEnclosing().findFirst().orElse(null);
        this.transaction = transaction;
        OPEN.incrementAndGet();
    }

    void waitsFor(LockRequest one) {
        request = one;
    }

    /** Returns what is left of the call's wait time; null if it has none. */
    @Nullable
    Duration waitTimeLeft() {
        LockRequest one = request;
        return one == null ? null : one.waitTimeLeft(start);
    }

    static @Nullable HoldScope in(ContextView context) {
        return context.getOrDefault(HoldScope.class, null);
    }

    static boolean isAnyOpen() {
        return OPEN.get() > 0;
    }

    /** Returns the failure of work that other advice begins after its scope has ended. */
    static CancellationException tooLate() {
        return new CancellationException("The call has ended and released its lock, so the method does not run.");
    }

    /** Returns this scope and those around it, from the inside out, as far as they have not ended. */
    @SuppressWarnings("NullAway") // the stream ends before the first null
    Stream<HoldScope> withEnclosing() {
        return Stream.iterate(this, Objects::nonNull, scope -> scope.enclosing).filter(scope -> !scope.hasEnded());
    }

    boolean hasEnded() {
        return users.get() == 0;
    }

    @Nullable
    HoldScope transaction() {
        return transaction;
    }

    /** Returns the transaction that the scope's method begins for itself. */
    OwnTransaction ownTransaction() {
        return ownTransaction;
    }

    /** Adds a user, unless the scope has ended. */
    boolean join() {
        return users.getAndUpdate(count -> count == 0 ? 0 : count + 1) > 0;
    }

    /** Removes a user. The future completes at once, or for the last user when everything has been given back. */
    CompletableFuture<Boolean> leave() {
        if (users.decrementAndGet() > 0) {
            return CompletableFuture.completedFuture(true);
        }
        OPEN.decrementAndGet();
        idle.complete(true);
        // The client retries a release that has no answer.
        CompletableFuture<?> _ = ReactiveThreads.offEventLoop(() -> CompletableFuture.allOf(
                        releases.stream().map(Release::start).toArray(CompletableFuture<?>[]::new)))
                .whenComplete((done, unanswered) -> released.complete(true));
        return released;
    }

    /** As {@link #leave()}, for a user that does not wait. */
    void leaveAtOnce() {
        CompletableFuture<?> _ = leave();
    }

    /** Adds a coroutine as a user until it ends, unless the scope has ended. */
    @SuppressWarnings("CollectionUndefinedEquality") // a future equals only itself
    void joinUntil(CompletableFuture<?> coroutine) {
        if (join()) {
            coroutines.add(coroutine);
            CompletableFuture<?> _ = coroutine.thenRun(() -> {
                coroutines.remove(coroutine);
                leaveAtOnce();
            });
        }
    }

    /** Completes when the coroutines that are running now have ended. */
    CompletableFuture<Void> coroutinesEnded() {
        return CompletableFuture.allOf(coroutines.toArray(CompletableFuture<?>[]::new));
    }

    /** Adds a step to the end of the scope. Later steps start first. The caller must be a user. */
    void atEnd(Release release) {
        releases.addFirst(release);
    }

    /** Completes when the last user has left. */
    CompletableFuture<Boolean> idle() {
        return idle;
    }

    /** Completes when the steps of the end have completed or failed. */
    CompletableFuture<Boolean> released() {
        return released;
    }

    void add(ScopedHold hold) {
        holds.add(hold);
        byName.computeIfAbsent(hold.hold().name(), name -> new ConcurrentLinkedQueue<>())
                .add(hold);
    }

    Stream<ScopedHold> holds() {
        return holds.stream();
    }

    /** Returns the holds in the order of their names. */
    List<Hold> plainHolds() {
        return holds().map(ScopedHold::hold)
                .sorted(Comparator.comparing(Hold::name))
                .toList();
    }

    /** Returns a hold that the request can share. */
    Optional<ScopedHold> covering(LockRequest request) {
        return Optional.ofNullable(byName.get(request.name())).stream()
                .flatMap(Queue::stream)
                .filter(hold -> hold.covers(request))
                .findFirst();
    }

    Turns turnsAt(LockName name) {
        return turns.computeIfAbsent(name, same -> new Turns());
    }

    /** Returns what the scope keeps for each of its transactions, by their contexts. */
    Map<Object, Object> transactions() {
        return transactions;
    }
}
