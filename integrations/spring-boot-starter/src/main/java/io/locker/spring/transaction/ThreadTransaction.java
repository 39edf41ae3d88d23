package io.locker.spring.transaction;

import io.locker.api.LockName;
import io.locker.spring.hold.LockRequest;
import io.locker.spring.hold.ReentrantHold;
import io.locker.spring.hold.Turns;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The transaction of a thread, as the subscriptions that began in it see it from any thread. Its calls take turns at
 * each lock, because one that waited at the backend would wait for what the transaction keeps.
 */
public final class ThreadTransaction {
    /** A transaction shares its turns with those that suspend it. */
    private static final Map<Thread, Map<LockName, Turns>> TURNS = new ConcurrentHashMap<>();

    private final Thread thread;
    private final Map<LockName, Turns> turns;
    private final TransactionHoldBinder.@Nullable Keeper keeper;

    private ThreadTransaction(
            Thread thread, Map<LockName, Turns> turns, TransactionHoldBinder.@Nullable Keeper keeper) {
        this.thread = thread;
        this.turns = turns;
        this.keeper = keeper;
    }

    /** Returns the calling thread's transaction, or null. A suspended or completed one keeps no further holds. */
    public static @Nullable ThreadTransaction current() {
        Thread thread = Thread.currentThread();
        TransactionHoldBinder.Keeper keeper = TransactionHoldBinder.keeper();
        if (keeper != null && TURNS.putIfAbsent(thread, new ConcurrentHashMap<>()) == null) {
            CompletableFuture<?> _ = keeper.ended().thenRun(() -> TURNS.remove(thread));
        }
        return of(thread, keeper);
    }

    /** Returns the transaction of another thread, if it has had a subscription. It keeps no further holds. */
    public static @Nullable ThreadTransaction of(Thread thread) {
        return of(thread, null);
    }

    private static @Nullable ThreadTransaction of(Thread thread, TransactionHoldBinder.@Nullable Keeper keeper) {
        Map<LockName, Turns> turns = TURNS.get(thread);
        return turns == null ? null : new ThreadTransaction(thread, turns, keeper);
    }

    /** Queues a blocking call behind the subscriptions of its transaction. Returns null if there have been none. */
    public static Turns.@Nullable Turn queueOnThisThread(LockRequest request) {
        ThreadTransaction transaction = of(Thread.currentThread());
        return transaction == null ? null : transaction.queue(request);
    }

    public Turns.Turn queue(LockRequest request) {
        return turns.computeIfAbsent(request.name(), name -> new Turns())
                .join(request.locked().mode());
    }

    public Thread thread() {
        return thread;
    }

    /** Returns false once the thread has gone on to other work, whose holds must not be shared. */
    @SuppressWarnings("ReferenceEquality") // identity is meant
    public boolean isOpen() {
        return TURNS.get(thread) == turns;
    }

    /** Keeps a hold until the transaction has ended. Does not ask for the hold if it cannot keep it. */
    public void keep(Supplier<ReentrantHold> hold) {
        if (keeper != null) {
            keeper.keep(hold);
        }
    }
}
