package io.locker.internal.work;

import io.locker.api.Hold;
import io.locker.api.Loss;
import io.locker.internal.concurrent.BackgroundPool;
import io.locker.internal.concurrent.DaemonThreads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Stands for work that runs under holds, from its start until {@link #close}. It passes the first loss to an action,
 * and makes a closing client keep the locks. Thread-safe.
 *
 * <p>The action gets a thread to itself. The client's callback thread may be blocked by the program, and an interrupt
 * waits for its thread's I/O on a channel, which neither a timer nor other work may wait for.
 */
public final class LossWatch implements AutoCloseable {
    private final List<? extends Hold> holds;
    private final Consumer<Loss> action;
    private final BooleanSupplier needsLocks;
    private final Thread starter = Thread.currentThread();
    private final List<CompletableFuture<Loss>> foreignLosses = new ArrayList<>();
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private final AtomicBoolean checkIsDue = new AtomicBoolean();
    private final AtomicBoolean told = new AtomicBoolean();
    private volatile @Nullable Thread worker;

    /** Created at the first loss. */
    private static final class Threads {
        static final Executor POOL =
                BackgroundPool.onDemand(Duration.ofMillis(100), DaemonThreads.factory("locker-loss"));
    }

    private LossWatch(List<? extends Hold> holds, Consumer<Loss> action, BooleanSupplier needsLocks) {
        this.holds = holds;
        this.action = action;
        this.needsLocks = needsLocks;
    }

    /** Begins to watch. The action also runs if a hold is already lost. */
    public static LossWatch start(List<? extends Hold> holds, Consumer<Loss> action) {
        return start(holds, action, () -> true);
    }

    /** Does the same for work whose locks a closing client keeps only if {@code needsLocks} says so at that time. */
    public static LossWatch start(List<? extends Hold> holds, Consumer<Loss> action, BooleanSupplier needsLocks) {
        LossWatch watch = new LossWatch(holds, action, needsLocks);
        holds.forEach(watch::register);
        return watch;
    }

    private void register(Hold hold) {
        WatchedHold own = WatchedHold.behind(hold);
        if (own != null) {
            own.addWatch(this);
            if (own.knownLoss() != null) {
                onLoss();
            }
        } else {
            CompletableFuture<Loss> loss = hold.lost();
            foreignLosses.add(loss);
            CompletableFuture<?> _ = loss.thenAccept(this::tell);
        }
    }

    /** Returns the loss of the first hold that is known to be lost, or null. */
    public @Nullable Loss firstLoss() {
        for (Hold hold : holds) {
            Loss loss = WatchedHold.lossOf(hold);
            if (loss != null) {
                return loss;
            }
        }
        return null;
    }

    /** Called by a hold whose grant is lost, which may have passed to another borrower by then. Does not block. */
    public void onLoss() {
        if (!told.get() && !ended.isDone() && !checkIsDue.getAndSet(true)) {
            Threads.POOL.execute(() -> {
                checkIsDue.set(false);
                tell(firstLoss());
            });
        }
    }

    private void tell(@Nullable Loss loss) {
        if (loss != null && !ended.isDone() && !told.getAndSet(true)) {
            action.accept(loss);
        }
    }

    /** Notes which thread is doing the work now; null if none is known to. */
    public void runsOn(@Nullable Thread thread) {
        worker = thread;
    }

    /** Returns whether a closing client must keep the locks until the work has ended. */
    public boolean needsLocks() {
        Thread thread = worker;
        return needsLocks.getAsBoolean() && (thread == null || !WorkRunner.isExiting(thread));
    }

    /**
     * Returns whether the current thread has started the work or is doing it, which then cannot end while that thread
     * waits.
     */
    public boolean isOfCurrentThread() {
        return Thread.currentThread().equals(starter) || Thread.currentThread().equals(worker);
    }

    /** Returns a future that completes with the work. Its stages must not block. */
    public CompletableFuture<?> ended() {
        return ended;
    }

    /** Notes that the work has ended. Call it before the release. Does not block. */
    @Override
    public void close() {
        // A hold may outlast any number of calls that re-enter it, and must not collect their watches.
        for (Hold hold : holds) {
            WatchedHold own = WatchedHold.behind(hold);
            if (own != null) {
                own.removeWatch(this);
            }
        }
        ended.complete(true);
        foreignLosses.forEach(loss -> loss.cancel(false));
    }
}
