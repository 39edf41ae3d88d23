package io.locker.internal.work;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.api.CommittedDespiteLossException;
import io.locker.api.Hold;
import io.locker.api.LockLostException;
import io.locker.api.Loss;
import io.locker.internal.failure.Causes;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs one piece of work under holds. No other class interrupts work, or judges a loss.
 *
 * <ol>
 *   <li>No work starts under a hold that is known to be lost.
 *   <li>A loss interrupts the work at once, and so does {@link #stop}. The interrupt ends with the work.
 *   <li>Inner work never uses up the interrupt of the work that encloses it on the same thread. It either passes an
 *       {@link InterruptedException} on, or leaves the thread interrupted.
 *   <li>The thread that is {@linkplain #spareCurrentThread() stopping the application} is not interrupted.
 *   <li>A closing client keeps the locks until the work has ended.
 *   <li>A loss that may have hit the work is {@linkplain Verdict reported} as a {@link LockLostException}.
 * </ol>
 */
public final class WorkRunner {
    private static final ScopedValue<WorkRunner> INNERMOST = ScopedValue.newInstance();

    private final List<? extends Hold> holds;
    private final boolean interruptOnLoss;
    private final boolean isEndless;
    private final Consumer<Loss> onLoss;

    /** HotSpot can remove the monitor of {@code this} if only a lambda passes the object to another thread. */
    private final Object mutex = new Object();

    /** Null before and after the work, and when it is exempt from interrupts. */
    @GuardedBy("mutex")
    private @Nullable Thread target;

    @GuardedBy("mutex")
    private boolean stopped;

    /** Whether this runner has set the thread's interrupt status, which it must then clear. */
    @GuardedBy("mutex")
    private boolean interrupted;

    private volatile boolean stopsApplication;

    /** The work's thread, while that closes the client of an application. */
    private volatile @Nullable Thread closing;

    // Only the work's thread uses the fields below.
    private @Nullable WorkRunner enclosing;

    /** Whether the latest inner work has left this work's interrupt to an exception, which its verdict may wrap. */
    private boolean interruptIsInException;

    /** The work, which may throw whatever an intercepted method throws. */
    @FunctionalInterface
    public interface Work<R extends @Nullable Object, X extends Throwable> {
        /** Does the work. */
        R run() throws X;
    }

    private WorkRunner(List<? extends Hold> holds, boolean interruptOnLoss, boolean isEndless, Consumer<Loss> onLoss) {
        this.holds = holds;
        this.interruptOnLoss = interruptOnLoss;
        this.isEndless = isEndless;
        this.onLoss = onLoss;
    }

    /** Returns a runner that passes the first loss to an action before it interrupts. The action must not block. */
    public static WorkRunner of(Hold hold, Consumer<Loss> onLoss) {
        return new WorkRunner(List.of(hold), true, false, onLoss);
    }

    /** Does the same for work that runs until it is stopped, which a closing client therefore always interrupts. */
    public static WorkRunner ofEndlessWork(Hold hold, Consumer<Loss> onLoss) {
        return new WorkRunner(List.of(hold), true, true, onLoss);
    }

    /** Runs work on this thread, releases its holds, and throws what the {@link Verdict} says. */
    public static <R extends @Nullable Object, X extends Throwable> R runAndRelease(
            List<? extends Hold> holds, boolean interruptOnLoss, Work<R, X> work, Runnable release) throws X {
        R result;
        try {
            result = run(holds, interruptOnLoss, work);
        } catch (Throwable failure) {
            releaseAndJudge(holds, release, null, failure);
            throw failure;
        }
        releaseAndJudge(holds, release, result, null);
        return result;
    }

    private static void releaseAndJudge(
            List<? extends Hold> holds, Runnable release, @Nullable Object result, @Nullable Throwable failure) {
        Verdict verdict = Verdict.atEndOfWork(holds);
        release.run();
        verdict.throwIfLost(result, failure);
    }

    /** Runs work like {@link #run(Work)}. */
    public static <R extends @Nullable Object, X extends Throwable> R run(
            List<? extends Hold> holds, boolean interruptOnLoss, Work<R, X> work) throws X {
        return new WorkRunner(holds, interruptOnLoss, false, _ -> {}).run(work);
    }

    /**
     * Runs the work on this thread, and leaves the release and the {@link Verdict} to the caller. Call it only once.
     *
     * @throws LockLostException if a hold is already lost; the work has not begun
     */
    public <R extends @Nullable Object, X extends Throwable> R run(Work<R, X> work) throws X {
        Thread thread = Thread.currentThread();
        enclosing = innermost();
        List<WorkRunner> unanswered = unansweredEnclosingWork();
        Throwable failure = null;
        LossWatch watch = LossWatch.start(holds, this::lose, this::needsLocks);
        watch.runsOn(thread);
        try {
            Loss loss = watch.firstLoss();
            if (loss != null) {
                throw new LockLostException(loss, null, null);
            }
            begin(thread);
            return ScopedValue.where(INNERMOST, this).call(work::run);
        } catch (Throwable thrown) {
            failure = thrown;
            throw thrown;
        } finally {
            endInterrupts();
            watch.close();
            boolean isPassedOn = failure instanceof InterruptedException && !isStopped();
            unanswered.forEach(outer -> outer.innerWorkEnded(isPassedOn));
        }
    }

    private static @Nullable WorkRunner innermost() {
        return INNERMOST.isBound() ? INNERMOST.get() : null;
    }

    /** Leaves out work that has already handled its interrupt, and may now clean up under another lock. */
    private List<WorkRunner> unansweredEnclosingWork() {
        List<WorkRunner> unanswered = new ArrayList<>();
        for (WorkRunner outer = enclosing; outer != null; outer = outer.enclosing) {
            outer.interruptIsInException = false;
            if (outer.awaitsInterrupt()) {
                unanswered.add(outer);
            }
        }
        return unanswered;
    }

    private boolean awaitsInterrupt() {
        synchronized (mutex) {
            return Thread.currentThread().equals(target)
                    && (!stopped || Thread.currentThread().isInterrupted());
        }
    }

    private boolean isStopped() {
        synchronized (mutex) {
            return stopped;
        }
    }

    private void begin(Thread thread) {
        synchronized (mutex) {
            target = thread;
            interruptIfStopped();
        }
    }

    private void innerWorkEnded(boolean interruptIsPassedOn) {
        interruptIsInException = interruptIsPassedOn;
        if (!interruptIsPassedOn) {
            interruptIfStopped();
        }
    }

    /** Leaves an interrupt from elsewhere alone, so that it outlasts the work. */
    private void interruptIfStopped() {
        synchronized (mutex) {
            if (stopped && target != null && !target.isInterrupted()) {
                interrupted = true;
                target.interrupt();
            }
        }
    }

    private void lose(Loss loss) {
        onLoss.accept(loss);
        stopFor(loss);
    }

    /** Stops the work, unless a loss must not interrupt it. */
    public void stopFor(Loss loss) {
        boolean isSafe = holds.stream().map(WatchedHold::behind).allMatch(own -> own == null || own.mayInterrupt());
        if ((interruptOnLoss && isSafe) || (isEndless && loss.reason() == Loss.Reason.CLOSED)) {
            stop();
        }
    }

    /**
     * Interrupts the work, also if it has yet to begin. Only the first call has an effect. It may wait for the work's
     * I/O on a channel, so a timer must not call it.
     */
    public void stop() {
        synchronized (mutex) {
            if (!stopped) {
                stopped = true;
                interruptIfStopped();
            }
        }
    }

    /** Clears this runner's interrupt, and sends no further one. Only the work's thread may call it. */
    public void endInterrupts() {
        synchronized (mutex) {
            target = null;
            if (interrupted) {
                interrupted = false;
                Thread.interrupted();
            }
        }
    }

    /** Exempts all work of this thread from interrupts, and lets a closing client release its locks. */
    public static void spareCurrentThread() {
        for (WorkRunner work = innermost(); work != null; work = work.enclosing) {
            work.spare();
        }
    }

    /**
     * Closes the client of an application, and does the same for this thread's work under that client. Other work may
     * have started that application, and goes on.
     */
    public static void closeApplication(Runnable closeClient) {
        markAsClosing(Thread.currentThread());
        try {
            closeClient.run();
        } finally {
            markAsClosing(null);
        }
    }

    private static void markAsClosing(@Nullable Thread thread) {
        for (WorkRunner work = innermost(); work != null; work = work.enclosing) {
            work.closing = thread;
        }
    }

    private void spare() {
        stopsApplication = true;
        endInterrupts();
    }

    /** Only the client of this work's holds asks, before it ends them. */
    private boolean needsLocks() {
        if (Thread.currentThread().equals(closing)) {
            spare();
        }
        return !stopsApplication;
    }

    /** Returns whether an exception only shows that the work has noticed its stop or its loss. */
    public static boolean signalsStop(Throwable thrown) {
        return thrown instanceof CancellationException
                || Causes.include(thrown, InterruptedException.class)
                || Causes.include(thrown, LockLostException.class);
    }

    /** Returns whether a thread is in {@code System.exit}, from which it never returns. */
    public static boolean isExiting(Thread thread) {
        return Arrays.stream(thread.getStackTrace())
                .anyMatch(frame -> frame.getClassName().equals(Runtime.class.getName())
                        && frame.getMethodName().equals("exit"));
    }

    /**
     * Decides whether the loss of a hold fails the work that was done under it. A lease that expires after the work,
     * while a slow release is under way, does not. A lock that was broken, or that the store lost before its time,
     * does, even if only the release discovers it.
     */
    public static final class Verdict {
        private final List<Snapshot> snapshots;

        /** A hold at the end of the work. */
        private record Snapshot(Hold hold, TimeSource time, long takenAt, Duration remaining) {
            static Snapshot of(Hold hold) {
                WatchedHold own = WatchedHold.behind(hold);
                TimeSource time = own == null ? TimeSource.system() : own.time();
                return new Snapshot(hold, time, time.nanos(), hold.remaining());
            }

            boolean wasHitBy(Loss loss) {
                return remaining.isZero()
                        || switch (loss.reason()) {
                            case BROKEN -> true;
                            // Before the deadline only the store can have ended the hold, and it does not say when.
                            case EXPIRED -> time.nanos() - takenAt < remaining.toNanos();
                            case BACKEND_DOWN, PAUSED, CLOSED -> false;
                        };
            }
        }

        private Verdict(List<Snapshot> snapshots) {
            this.snapshots = snapshots;
        }

        /** Notes the state of the holds; call it before releasing them. */
        public static Verdict atEndOfWork(List<? extends Hold> holds) {
            List<Snapshot> snapshots = new ArrayList<>(holds.size());
            for (Hold hold : holds) {
                snapshots.add(Snapshot.of(hold));
            }
            return new Verdict(snapshots);
        }

        /** Returns the first loss that is known by now, and may have hit the work. */
        public Optional<Loss> loss() {
            for (Snapshot end : snapshots) {
                Loss loss = WatchedHold.lossOf(end.hold());
                if (loss != null && end.wasHitBy(loss)) {
                    return Optional.of(loss);
                }
            }
            return Optional.empty();
        }

        /** Returns the loss, which carries the work's result or failure, or else the work's own failure. */
        public Optional<Throwable> failureOf(@Nullable Object result, @Nullable Throwable failure) {
            Optional<Loss> loss = loss();
            if (loss.isEmpty()) {
                return Optional.ofNullable(failure);
            }
            // A transaction that refuses to commit replaces the work's exception too.
            for (WorkRunner outer = innermost(); outer != null; outer = outer.enclosing) {
                if (outer.interruptIsInException) {
                    outer.innerWorkEnded(false);
                }
            }
            return failure instanceof LockLostException
                            || failure instanceof CommittedDespiteLossException
                            || failure instanceof Error
                    ? Optional.of(failure)
                    : Optional.of(new LockLostException(loss.get(), result, failure));
        }

        /** Throws the result of {@link #failureOf} if that is a loss. */
        public void throwIfLost(@Nullable Object result, @Nullable Throwable failure) {
            if (failureOf(result, failure).orElse(null) instanceof LockLostException lost) {
                throw lost;
            }
        }
    }
}
