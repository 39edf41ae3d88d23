package io.locker.cli.run;

import io.locker.api.AcquireOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.api.LockTimeoutException;
import io.locker.api.OutcomeUnknownException;
import io.locker.cli.run.RunEvent.Granted;
import io.locker.cli.run.RunEvent.NotGranted;
import io.locker.cli.run.RunEvent.Seen;
import io.locker.cli.run.RunEvent.Signalled;
import io.locker.cli.run.RunOptions.ChildOptions;
import io.locker.cli.run.RunOptions.Claim;
import io.locker.cli.support.CliLockerFactory;
import io.locker.cli.support.CommandException;
import io.locker.cli.support.WaitAndRetryPolicy;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.failure.Causes;
import io.locker.internal.failure.GrantsPaused;
import io.locker.ui.jobs.RunPurpose;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/**
 * Acquires the lock. While it waits in the queue, it reports progress, joins again if it loses its place, and leaves on
 * a signal.
 *
 * <p>It loses its place if it is suspended or cut off from the backend for longer than the lease, and then joins the
 * end of the queue.
 */
final class LockAcquirer {
    private static final int LONGEST_PURPOSE = 200;
    /** Between one attempt to stand in line and the next, if the first failed at once. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final LockOrSemaphore target;
    private final RunOptions options;
    private final BlockingQueue<RunEvent> events;
    private final WaitAndRetryPolicy retryDeadline;
    private final WaitProgress line;
    private boolean isInLine;
    private boolean isListening;

    LockAcquirer(
            LockOrSemaphore target,
            RunOptions options,
            BlockingQueue<RunEvent> events,
            WaitAndRetryPolicy retryDeadline) {
        this.target = target;
        this.options = options;
        this.events = events;
        this.retryDeadline = retryDeadline;
        this.line = new WaitProgress(CliLockerFactory.holder(), options.care().quiet());
    }

    /**
     * Takes the lock.
     *
     * @param signals told when the queue is attended to
     * @throws CommandException if a signal came, or the lock is busy
     * @throws LockException if the backend failed or refused
     */
    Hold take(SignalListener signals) throws InterruptedException {
        while (true) {
            try {
                return takeUnlessPaused(signals);
            } catch (BackendUnavailableException failure) {
                Duration pause = GrantsPaused.remainingAt(failure).orElseThrow(() -> failure);
                SignalListener.pauseUntil(retryDeadline.postponeFor(pause), events);
            }
        }
    }

    private Hold takeUnlessPaused(SignalListener signals) throws InterruptedException {
        try {
            Hold hold = acquireIfFree();
            signals.attend();
            return hold;
        } catch (LockTimeoutException busy) {
            signals.attend();
            Claim claim = options.claim();
            if (Duration.ZERO.equals(claim.longestWait())) {
                return passDeadHolder(busy);
            }
            refuseToWaitForOneself(busy);
            isInLine = true;
            line.show(busy.seen());
            return waitInLine();
        } catch (BackendUnavailableException | OutcomeUnknownException away) {
            signals.attend();
            if (isOver() || !WaitAndRetryPolicy.mayPass(away)) {
                throw away;
            }
            GrantsPaused.remainingAt(away).ifPresent(retryDeadline::postponeFor);
            return waitInLine();
        }
    }

    private Hold acquireIfFree() throws InterruptedException {
        while (true) {
            long attemptStart = System.nanoTime();
            try {
                return target.acquire(how().waitAtMost(Duration.ZERO));
            } catch (BackendUnavailableException | OutcomeUnknownException failure) {
                if (!WaitAndRetryPolicy.mayPass(failure) || !retryDeadline.isExplainedByOverload(attemptStart)) {
                    throw failure;
                }
            }
        }
    }

    private AcquireOptions how() {
        String purpose = options.care().visibility().purpose();
        String text = purpose != null ? purpose : purpose(options.command().get(0));
        String enclosing = System.getenv("LOCKER_SESSION");
        return AcquireOptions.defaults()
                .holdAtLeast(options.claim().holdAtLeast())
                .purpose(enclosing == null ? text : new RunPurpose(text, enclosing).encode());
    }

    /** The name of the command, without its directory and what a purpose must not have. */
    private static String purpose(String command) {
        StringBuilder name = new StringBuilder();
        command.substring(command.lastIndexOf('/') + 1)
                .codePoints()
                .map(c -> Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE ? '?' : c)
                .takeWhile(c -> name.length() + Character.charCount(c) <= LONGEST_PURPOSE)
                .forEach(name::appendCodePoint);
        return name.toString();
    }

    private Hold waitInLine() throws InterruptedException {
        if (!isListening) {
            isListening = true;
            QuitSignalListener.begin(events);
            target.onRetry(failure -> events.add(new RunEvent.Retrying(failure)));
        }
        Thread looking = DaemonThreads.start("locker-look", this::keepLooking);
        try {
            return waitAgainAndAgain();
        } finally {
            looking.interrupt();
            line.clear();
        }
    }

    /**
     * Whoever stood still for longer than its lease, or could not reach the store for so long, has no place in the
     * queue any more: it gets a new one for as long as it may wait, and looks once more when it may wait no longer.
     */
    private Hold waitAgainAndAgain() throws InterruptedException {
        while (true) {
            long asked = System.nanoTime();
            try {
                return awaitTurn();
            } catch (BackendUnavailableException | OutcomeUnknownException lost) {
                if (!WaitAndRetryPolicy.mayPass(lost) || (isOver() && !isInLine)) {
                    throw lost;
                }
                if (isOver()) {
                    return lastLook();
                }
                reportRetry(lost);
                SignalListener.pauseUntil(soonest(asked + PAUSE.toNanos()), events);
            }
        }
    }

    private void reportRetry(LockException lost) {
        line.clear();
        retryDeadline.tell(
                isInLine
                        ? "The position in the queue was lost; rejoining at the end. name=" + options.name() + ": "
                                + lost.getMessage()
                        : WaitAndRetryPolicy.retryNotice(lost) + "name=" + options.name() + ": " + lost.getMessage());
        isInLine = false;
    }

    private boolean isOver() {
        Long end = retryDeadline.end();
        return end != null && System.nanoTime() - end >= 0;
    }

    private long soonest(long time) {
        Long end = retryDeadline.end();
        return end != null && end - time < 0 ? end : time;
    }

    /** Handles events until the lock is granted or the command's deadline passes. */
    private Hold awaitTurn() throws InterruptedException {
        CompletableFuture<Hold> turn = target.acquireAsync(how());
        CompletableFuture<Hold> _ = turn.whenComplete((hold, failure) ->
                events.add(failure == null ? new Granted(hold) : new NotGranted(Causes.unwrap(failure))));
        while (true) {
            Long end = retryDeadline.end();
            RunEvent next = end == null
                    ? events.take()
                    : events.poll(Math.max(0, end - System.nanoTime()), TimeUnit.NANOSECONDS);
            switch (next) {
                case null -> {
                    if (turn.cancel(true)) {
                        events.removeIf(NotGranted.class::isInstance);
                        return lastLook();
                    }
                }
                case Granted(Hold hold) -> {
                    return hold;
                }
                case NotGranted(Throwable why) -> throw failure(why);
                case Signalled signal -> {
                    SignalListener.endSoon(signal);
                    turn.cancel(true);
                    throw SignalListener.endedBy(signal);
                }
                case RunEvent.Retrying retry -> reportRetry(retry.failure());
                case Seen seen -> line.show(seen.info());
                case RunEvent.SessionsChecked _, RunEvent.InDanger _, RunEvent.Lost _, RunEvent.Ended _ -> {}
            }
        }
    }

    private Hold lastLook() throws InterruptedException {
        isInLine = false;
        try {
            return target.acquire(how().waitAtMost(Duration.ZERO));
        } catch (LockTimeoutException late) {
            return passDeadHolder(late);
        }
    }

    /** Gives up only if a live client is in the way. On some backends, no later run could pass a dead one either. */
    private Hold passDeadHolder(LockTimeoutException busy) throws InterruptedException {
        if (isHeldByEnclosingRun(busy) || !expireDeadSessions()) {
            throw conflict(busy);
        }
        try {
            return acquireIfFree();
        } catch (LockTimeoutException stillBusy) {
            throw conflict(stillBusy);
        }
    }

    /** Uses another thread, because this can take a lease, and the main thread must handle signals. */
    private boolean expireDeadSessions() throws InterruptedException {
        FutureTask<Boolean> check = new FutureTask<>(target::expireDeadSessions);
        DaemonThreads.start("locker-liveness", () -> {
            check.run();
            events.add(new RunEvent.SessionsChecked());
        });
        try {
            for (RunEvent next = events.take(); !(next instanceof RunEvent.SessionsChecked); next = events.take()) {
                if (next instanceof Signalled signal) {
                    SignalListener.endSoon(signal);
                    throw SignalListener.endedBy(signal);
                }
            }
            return check.get();
        } catch (ExecutionException e) {
            throw failure(Objects.requireNonNull(e.getCause()));
        } finally {
            check.cancel(true);
        }
    }

    /** A look may take long, and the main thread must hear signals; so it is done on a thread of its own. */
    private void keepLooking() {
        try {
            while (true) {
                TimeUnit.MILLISECONDS.sleep(line.interval().toMillis());
                try {
                    events.add(new Seen(target.inspect()));
                } catch (LockException e) {
                    // The claim itself will say what is wrong.
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** A command under a lock that asks for the same lock would wait for its own end. */
    private void refuseToWaitForOneself(LockTimeoutException busy) {
        if (isHeldByEnclosingRun(busy)) {
            throw new CommandException(
                    options.care().conflictExitCode(),
                    "The lock is held by an enclosing locker run, so waiting would deadlock. name=" + options.name());
        }
    }

    private boolean isHeldByEnclosingRun(LockTimeoutException busy) {
        String above = System.getenv("LOCKER_SESSION");
        return !options.claim().share().isSemaphore()
                && busy.seen().holders().stream()
                        .anyMatch(holder -> holder.session().equals(above));
    }

    private RuntimeException failure(Throwable why) {
        if (why instanceof LockTimeoutException late) {
            return conflict(late);
        }
        return why instanceof RuntimeException known ? known : new IllegalStateException(why);
    }

    private CommandException conflict(LockTimeoutException busy) {
        ChildOptions care = options.care();
        String sentence = Duration.ZERO.equals(options.claim().longestWait())
                ? "The lock is not free. " + busy.seen().explain()
                : String.valueOf(busy.getMessage());
        return new CommandException(care.conflictExitCode(), care.quiet() ? "" : sentence);
    }
}
