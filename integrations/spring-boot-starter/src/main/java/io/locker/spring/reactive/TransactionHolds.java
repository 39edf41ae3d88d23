package io.locker.spring.reactive;

import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.internal.holding.BatchableHold;
import io.locker.spring.hold.LockRequest;
import io.locker.spring.hold.ReentrantHold;
import io.locker.spring.hold.ThreadHolds;
import io.locker.spring.method.LockedMethod;
import io.locker.spring.transaction.ThreadTransaction;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.CoreSubscriber;
import reactor.util.context.ContextView;

/**
 * The holds that one subscription has in common with the transaction of a thread. They are holds of that thread, so
 * that its blocking calls can enter them, and the subscription uses them as the future of a blocking call would.
 */
final class TransactionHolds {
    private final ThreadTransaction transaction;
    private final ThreadHolds threads;
    private final boolean isDetached;
    private final boolean isUnawaited;
    private final Runnable snapshotCheck;
    private final CompletableFuture<Boolean> use = new CompletableFuture<>();
    private final Map<LockName, ReentrantHold> used = new ConcurrentHashMap<>();
    private final Map<LockName, ScopedHold> offered = new ConcurrentHashMap<>();

    private TransactionHolds(
            ThreadTransaction transaction, ThreadHolds threads, CoreSubscriber<?> subscriber, Runnable snapshotCheck) {
        this.snapshotCheck = snapshotCheck;
        isDetached = SubscriberDefer.isDetached(subscriber);
        isUnawaited = SubscriberDefer.isUnawaited(subscriber);
        this.transaction = transaction;
        this.threads = threads;
    }

    /** Returns null unless this call or its subscription has begun in the transaction of a thread. */
    static @Nullable TransactionHolds of(
            ReactiveCall.Assembly call, CoreSubscriber<?> subscriber, StartingThread starting) {
        ContextView context = subscriber.currentContext();
        return Optional.ofNullable(ThreadTransaction.current())
                .or(() -> context.getOrEmpty(ThreadTransaction.class))
                .or(() -> call.method().hasCoroutines()
                        ? Coroutines.blockedThread(call.method(), call.call().getArguments(), context)
                                .map(ThreadTransaction::of)
                        : Optional.empty())
                .filter(ThreadTransaction::isOpen)
                .map(transaction -> new TransactionHolds(
                        transaction, call.threads(), subscriber, snapshotCheckOf(call, context, starting)))
                .orElse(null);
    }

    /**
     * Only a method that starts on the transaction's thread reads from its snapshot. A coroutine returns to that thread
     * through its dispatcher, as in {@code runBlocking}.
     */
    private static Runnable snapshotCheckOf(ReactiveCall.Assembly call, ContextView context, StartingThread starting) {
        LockedMethod method = call.method();
        boolean startsHere = starting.isCurrent()
                || (method.hasCoroutines()
                        && Coroutines.isDispatched(method, call.call().getArguments(), context));
        return startsHere && !method.suspendsTransaction()
                ? method.snapshotRule().inThreadTransaction()
                : () -> {};
    }

    /** Refuses a call that is about to acquire a lock, if the transaction would read older data. */
    void checkSnapshot() {
        snapshotCheck.run();
    }

    ThreadTransaction transaction() {
        return transaction;
    }

    @Nullable
    ReentrantHold find(LockName name) {
        return threads.find(transaction.thread(), name);
    }

    /** Returns the locks that only the transaction keeps while it awaits this call, for the search for deadlocks. */
    Stream<Hold> keptLocks() {
        List<ReentrantHold> all = threads.of(transaction.thread());
        return transaction.isOpen() && !isUnawaited
                ? all.stream()
                        .filter(held -> held.permits() == 0 && !held.isInCall())
                        .map(ReentrantHold::hold)
                : Stream.empty();
    }

    CompletableFuture<Boolean> makeWayFor(LockRequest request) {
        return transaction.isOpen()
                ? threads.makeWayFor(transaction.thread(), request)
                : CompletableFuture.completedFuture(true);
    }

    /**
     * A call that may not be awaited must not run beside a blocking method. If it is detached, it must not overtake the
     * commit of that method's writes either.
     */
    boolean mayShare(ReentrantHold held) {
        return transaction.isOpen() && !held.isInCall() && (!isDetached || held.isOfSubscriptions());
    }

    /** Begins to use a hold of the thread, unless something else is using it. */
    boolean borrow(ReentrantHold held) {
        boolean lent = held.lendTo(use);
        if (lent) {
            used.put(held.hold().name(), held);
        }
        return lent;
    }

    /** Notes a new hold for {@link #keep}. */
    void offer(ScopedHold acquired) {
        offered.put(acquired.hold().name(), acquired);
    }

    /**
     * Lets the transaction keep the holds of a call that has got all of them, if its thread runs the call or may await
     * it. Nothing tells whether the thread joins the result of {@code toFuture()}.
     */
    void keep(LockedMethod method, StartingThread starting) {
        if (isUnawaited && !transaction.thread().equals(Thread.currentThread())) {
            return;
        }
        used.values().forEach(held -> transaction.keep(() -> held));
        offered.forEach((name, acquired) -> {
            transaction.keep(() -> {
                ReentrantHold held = threads.add(transaction.thread(), acquired.hold(), acquired.permits());
                held.passTo(use);
                used.put(name, held);
                return held;
            });
            ReentrantHold kept = used.get(name);
            if (kept != null) {
                ReentrantHold.leave(List.of(kept));
            }
        });
        if (transaction.thread().equals(starting.thread()) && !starting.isCurrent() && transaction.isOpen()) {
            method.warn("A reactive @Locked method has waited for its lock, so it runs on another thread than"
                    + " its caller's transaction. If it uses JDBC or JPA, its writes are not part of that"
                    + " transaction; make it a blocking method.");
        }
    }

    /** Ends the use of holds, and releases those that the transaction does not keep. */
    CompletableFuture<?> release(List<Hold> holds) {
        List<Hold> ofCall =
                holds.stream().filter(hold -> !used.containsKey(hold.name())).toList();
        List<ReentrantHold> ofThread = holds.stream()
                .flatMap(hold -> Stream.ofNullable(used.get(hold.name())))
                .toList();
        List<ReentrantHold> unused =
                ofThread.stream().filter(held -> held.futureEnded(use)).toList();
        if (!ofThread.isEmpty()) {
            use.complete(true);
        }
        return CompletableFuture.allOf(BatchableHold.releaseAllAsync(ofCall), ReentrantHold.releaseAsync(unused));
    }
}
