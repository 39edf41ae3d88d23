package io.locker.internal.holding;

import io.locker.api.Hold;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Interrupts the work of a thread when one of its holds is lost. The interrupt ends with the work, unless the work that
 * encloses it has lost a hold too.
 */
public final class InterruptOnLoss {
    /** Has an entry only while a thread works, so nothing stays behind on the threads of a pool. */
    private static final Map<Thread, InterruptOnLoss> INNERMOST = new ConcurrentHashMap<>();

    private final @Nullable InterruptOnLoss enclosing = INNERMOST.get(Thread.currentThread());
    private final InterruptScope scope = new InterruptScope();
    private volatile boolean lost;

    /** The work, which may throw whatever an intercepted method throws. */
    @FunctionalInterface
    public interface Work<R extends @Nullable Object, X extends Throwable> {
        /** Does the work. */
        R run() throws X;
    }

    private InterruptOnLoss() {}

    /** Runs the work on this thread. It is left to the caller to report a loss. */
    public static <R extends @Nullable Object, X extends Throwable> R run(List<Hold> holds, Work<R, X> work) throws X {
        InterruptOnLoss watch = new InterruptOnLoss();
        List<CompletableFuture<?>> losses =
                holds.stream().<CompletableFuture<?>>map(Hold::lost).toList();
        INNERMOST.put(Thread.currentThread(), watch);
        try {
            for (CompletableFuture<?> loss : losses) {
                CompletableFuture<?> _ = loss.thenRun(watch::interrupt);
            }
            return work.run();
        } finally {
            watch.end();
            // A hold may outlast any number of calls that re-enter it, and must not collect their watches.
            losses.forEach(loss -> loss.complete(null));
        }
    }

    /** Exempts all work that this thread is now running from the interrupt. */
    static void spareCurrentThread() {
        for (InterruptOnLoss work = INNERMOST.get(Thread.currentThread()); work != null; work = work.enclosing) {
            work.scope.close();
        }
    }

    /**
     * Interrupts this thread again if work that it is now running has lost a hold. Call it when inner work has ended
     * with a loss, because that work may have taken the interrupt for its own.
     */
    public static void repeatForCurrentThread() {
        for (InterruptOnLoss work = INNERMOST.get(Thread.currentThread()); work != null; work = work.enclosing) {
            if (work.lost) {
                work.scope.interrupt();
            }
        }
    }

    private void interrupt() {
        lost = true;
        scope.interrupt();
    }

    /** Holds are often lost together, and the inner work may have used up the interrupt that was meant for both. */
    private void end() {
        scope.close();
        if (enclosing == null) {
            INNERMOST.remove(Thread.currentThread());
        } else {
            INNERMOST.put(Thread.currentThread(), enclosing);
        }
        if (lost) {
            repeatForCurrentThread();
        }
    }
}
