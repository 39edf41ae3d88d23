package io.locker.jobs.scheduling;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.internal.framework.OwnTransaction;
import io.locker.internal.holding.RunningCalls.Call;
import io.locker.jobs.IntervalCondition;
import io.locker.jobs.LockJob;
import io.locker.jobs.RunAttempt;
import io.locker.jobs.RunCondition;
import io.locker.jobs.TickCondition;
import io.locker.jobs.history.JobBacklog;
import io.locker.jobs.history.JobSchedule;
import io.locker.jobs.history.Timetable;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One instance's offer to run a tick, or the next run of an interval. It runs one {@link OfferLifecycle} on the threads
 * of the scheduler and of the client. This class is thread-safe.
 */
public final class RunOffer {
    private final ScheduledJob scheduled;
    private final RunCondition condition;
    private final JobScheduler scheduler;
    private final Terms terms;
    private final JobBacklog backlog;
    private final boolean usesBackground;

    /** HotSpot can remove the monitor of {@code this} if only a lambda passes the object to another thread. */
    private final Object mutex = new Object();

    @GuardedBy("mutex")
    private final OfferLifecycle lifecycle;

    /** What the scheduler's next call finds: a claimed run, or a failure for its error handler. */
    private volatile @Nullable Claimed claimed;

    private volatile @Nullable RuntimeException unreported;

    /** Until when the run is offered, and whether it makes up a tick from before the start of the instance. */
    record Terms(Instant deadline, boolean catchesUp) {}

    private record Claimed(RunAttempt attempt, Call call) {}

    RunOffer(ScheduledJob scheduled, RunCondition condition, Terms terms, JobScheduler scheduler) {
        this.scheduled = scheduled;
        this.condition = condition;
        this.terms = terms;
        this.scheduler = scheduler;
        backlog = scheduled.job().client().backlog();
        // A backend whose outages only a test can end fails at once, and that test may run the scheduler itself.
        usesBackground = scheduler.sharesThreads() && scheduled.job().client().retriesOutages();
        lifecycle = new OfferLifecycle(condition instanceof TickCondition, terms.deadline, usesBackground);
    }

    /** Returns the name of the job. */
    public LockName name() {
        return scheduled.job().name();
    }

    /** Returns the tick, or empty for an interval. */
    public Optional<Instant> tick() {
        return condition instanceof TickCondition tick ? Optional.of(tick.tick()) : Optional.empty();
    }

    /**
     * Handles a call of the scheduler like {@link #begin}, runs the work if it is to run, and returns whether it did.
     */
    public <X extends Throwable> boolean run(LockJob.Work<X> work) throws X, InterruptedException {
        return run(new OwnTransaction(), work);
    }

    /** Runs an annotated method likewise, whose transaction decides whether a loss fails the run. */
    public <X extends Throwable> boolean run(OwnTransaction transaction, LockJob.Work<X> work)
            throws X, InterruptedException {
        ScheduledRun run = begin().orElse(null);
        if (run != null) {
            work.runAndThen(run.hold(), failure -> run.end(failure, transaction));
        }
        return run != null;
    }

    /**
     * Handles a call of the scheduler, and returns the run if its work is to begin now. Of the failures of the backend
     * that delay the runs of this job, only the first of an outage is thrown.
     */
    public Optional<ScheduledRun> begin() throws InterruptedException {
        return switch (decide(offer -> offer.called(now(), backlog.isInOutage()))) {
            case ATTEMPT -> attemptOnScheduler();
            case BEGIN_CLAIMED_RUN -> beginClaimedRun(Objects.requireNonNull(claimed));
            case ATTEMPT_IN_BACKGROUND -> {
                backlog.threads().execute(this::attemptInBackground);
                yield Optional.empty();
            }
            case REPORT_FAILURE -> {
                RuntimeException failure = Objects.requireNonNull(unreported);
                if (JobBacklog.isTransient(failure)) {
                    proceedAfter(Finding.OUTAGE);
                }
                throw failure;
            }
            case NOTHING -> Optional.empty();
        };
    }

    /** Starts an offer for which the scheduler makes no call of its own. */
    void startOutOfTurn() {
        tell(OfferLifecycle::startOutOfTurn);
        retryAfter(Duration.ZERO);
    }

    private Optional<ScheduledRun> attemptOnScheduler() throws InterruptedException {
        Call call = scheduled.beginAttempt().orElse(null);
        if (call == null) {
            return Optional.empty();
        }
        boolean inTurn = !decide(OfferLifecycle::isOutOfTurn);
        Instant calledAt = now();
        RunAttempt attempt = newAttempt();
        ScheduledRun run = null;
        try {
            if (tryClaim(attempt)) {
                run = beginHere(attempt, call, inTurn);
            }
            return Optional.ofNullable(run);
        } catch (LockException e) {
            Optional<RuntimeException> report = failed(e);
            if (JobBacklog.isTransient(e)) {
                proceedAfter(Finding.OUTAGE);
            }
            if (report.isPresent()) {
                throw report.get();
            }
            return Optional.empty();
        } finally {
            if (run == null) {
                endAttempt(call);
                offerOvertakenTick(inTurn, calledAt);
            }
        }
    }

    /** Returns null if the run is postponed, because the backend has failed at the very end of the claim. */
    private @Nullable ScheduledRun beginHere(RunAttempt attempt, Call call, boolean inTurn) {
        BooleanSupplier mayPostpone = () -> !hasStopped() && decide(offer -> offer.tryPostpone(now()));
        boolean mustNotWait = usesBackground && attempt.isInOutage();
        if (mustNotWait && mayPostpone.getAsBoolean()) {
            attempt.abandon();
            proceedAfter(Finding.OUTAGE);
            return null;
        }
        if (!mustNotWait) {
            attempt.recordStart(mayPostpone);
        }
        tell(OfferLifecycle::close);
        logBeginning(attempt);
        return mustNotWait
                ? ScheduledRun.beginUnrecorded(attempt, call, backlog, () -> workEnded(inTurn))
                : ScheduledRun.begin(attempt, call, backlog, usesBackground, () -> workEnded(inTurn));
    }

    private void attemptInBackground() {
        if (!scheduled.tryEnterBackground()) {
            proceedAfter(Finding.HELD_IDLY);
            return;
        }
        Call call = hasStopped() ? null : scheduled.beginAttempt().orElse(null);
        try {
            RunAttempt attempt = newAttempt();
            if (call != null && tryClaim(attempt)) {
                Claimed ready = new Claimed(attempt, call);
                call = null;
                handOver(ready);
            }
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            failed(e).ifPresentOrElse(this::reportOnScheduler, () -> proceedAfter(Finding.OUTAGE));
        } finally {
            scheduled.leaveBackground();
            if (call != null) {
                endAttempt(call);
            }
        }
    }

    private RunAttempt newAttempt() {
        RunAttempt attempt = new RunAttempt(
                scheduled.job(),
                condition,
                () -> scheduled.scheduleAfter(tick().orElse(Instant.MIN)).or(() -> Optional.of(JobSchedule.neverDue())),
                scheduled.log());
        if (condition instanceof TickCondition tick) {
            boolean late =
                    !now().isBefore(scheduled.timetable().tickAt(tick.tick()).expiresAt());
            return attempt.followedBy(() -> scheduled.announcer().completion(tick.tick(), late, tick.replacedClaim()));
        }
        return attempt;
    }

    /** Returns whether the attempt has claimed the run. If not, the offer has proceeded. */
    private boolean tryClaim(RunAttempt attempt) throws InterruptedException {
        FindingReader reader = new FindingReader(scheduled.job(), condition);
        BooleanSupplier hasExpired = () -> decide(offer -> offer.hasExpired(now()));
        Finding finding;
        if (hasExpired.getAsBoolean()) {
            finding = Finding.EXPIRED;
        } else if (decide(offer -> offer.sinceOtherRun(now()))
                .filter(reader::hasRunEndedWithin)
                .isPresent()) {
            finding = Finding.FELL_INTO_RUN;
        } else {
            RunAttempt.Outcome outcome = attempt.claim(hasExpired);
            if (outcome == RunAttempt.Outcome.CLAIMED) {
                return true;
            }
            finding = reader.explain(outcome);
        }
        proceedAfter(finding);
        return false;
    }

    private void proceedAfter(Finding finding) {
        decide(offer -> offer.found(finding, now())).ifPresentOrElse(this::retryAfter, () -> skip(finding));
    }

    private void retryAfter(Duration pause) {
        if (hasStopped()) {
            return;
        }
        if (usesBackground) {
            backlog.later(pause, this::attemptInBackground);
        } else {
            scheduler.schedule(this, pause);
        }
    }

    private void skip(Finding finding) {
        scheduled.skipped(tick(), finding);
        if (finding == Finding.NOT_DUE
                && condition instanceof IntervalCondition interval
                && !interval.untilDue().isZero()) {
            scheduler.moveNextCall(interval.untilDue());
        }
    }

    /** Notes a failure, and returns what the scheduler's error handler is to get. */
    private Optional<RuntimeException> failed(RuntimeException failure) {
        if (!JobBacklog.isTransient(failure)) {
            tell(OfferLifecycle::close);
            return Optional.of(failure);
        }
        backlog.backendFailed();
        return scheduled.log().startDelayed(failure, terms.deadline);
    }

    private void reportOnScheduler(RuntimeException failure) {
        unreported = failure;
        tell(OfferLifecycle::awaitReport);
        if (!hasStopped()) {
            scheduler.schedule(this, Duration.ZERO);
        }
    }

    private void handOver(Claimed ready) {
        ready.call.detach();
        claimed = ready;
        tell(offer -> offer.claimed(now()));
        watchHandOver(ready);
        scheduler.schedule(this, Duration.ZERO);
    }

    /** Looks often, so that a shutdown does not wait for a call that will never come. */
    @SuppressWarnings("ReferenceEquality") // a later claim has a watch of its own
    private void watchHandOver(Claimed ready) {
        backlog.later(OfferLifecycle.SHORTEST_PATIENCE, () -> {
            boolean stopped = hasStopped();
            if (decide(offer -> claimed == ready && offer.tryWithdraw(now(), stopped))) {
                scheduled.hindrances().met(Hindrances.Cause.SCHEDULER);
                withdraw(ready);
            } else if (decide(offer -> claimed == ready && offer.awaitsHandOver())) {
                watchHandOver(ready);
            }
        });
    }

    private void withdraw(Claimed ready) {
        ready.attempt.abandon();
        endAttempt(ready.call);
    }

    private Optional<ScheduledRun> beginClaimedRun(Claimed ready) {
        if (hasStopped() || !ready.attempt.hold().isValid()) {
            withdraw(ready);
            tell(OfferLifecycle::reopen);
            proceedAfter(Finding.OUTAGE);
            return Optional.empty();
        }
        // The shutdown must know the thread of the work, which may itself stop the application.
        Call call = scheduled.beginCall().orElse(ready.call);
        if (!call.equals(ready.call)) {
            ready.call.close();
        }
        logBeginning(ready.attempt);
        return Optional.of(ScheduledRun.beginUnrecorded(ready.attempt, call, backlog, () -> workEnded(false)));
    }

    private void logBeginning(RunAttempt attempt) {
        if (!attempt.isInOutage()) {
            scheduled.log().runBegins(tick());
        }
        tick().filter(tick -> terms.catchesUp).ifPresent(scheduled.log()::catchesUp);
    }

    /** Returns what follows the records of a run whose work has just ended. */
    private Runnable workEnded(boolean inTurn) {
        Instant endedAt = now();
        if (!inTurn && condition instanceof IntervalCondition) {
            scheduled
                    .timetable()
                    .interval()
                    .filter(Timetable.Interval::countsFromEnd)
                    .ifPresent(delay -> scheduler.moveNextCall(delay.length()));
        }
        return () -> {
            scheduled.attemptEnded();
            offerOvertakenTick(inTurn, endedAt);
        };
    }

    private void endAttempt(Call call) {
        scheduled.attemptEnded();
        call.close();
    }

    /** A scheduler omits the ticks that pass during its own call, even if that call only waits for the backend. */
    private void offerOvertakenTick(boolean inTurn, Instant idleSince) {
        if (inTurn) {
            tick().ifPresent(tick ->
                    scheduled.offerLatestTickAfter(Collections.max(List.of(idleSince, tick)), scheduler));
        }
    }

    private boolean hasStopped() {
        return scheduled.hasStopped(scheduler);
    }

    private Instant now() {
        return scheduled.timetable().now();
    }

    private <T> T decide(Function<OfferLifecycle, T> question) {
        synchronized (mutex) {
            return question.apply(lifecycle);
        }
    }

    private void tell(Consumer<OfferLifecycle> event) {
        synchronized (mutex) {
            event.accept(lifecycle);
        }
    }
}
