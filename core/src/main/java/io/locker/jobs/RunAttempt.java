package io.locker.jobs;

import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import io.locker.api.Waiting;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * One attempt to run a job if it is due, not paused and not running. It does not wait for the lock. Not thread-safe.
 */
final class RunAttempt {
    enum Outcome {
        RAN,
        NOT_DUE,
        PAUSED,
        BUSY,
        EXPIRED
    }

    private final LockJob job;
    private final RunCondition condition;
    private final Supplier<Optional<JobSchedule>> schedule;
    private Optional<Supplier<JobWrite>> completion = Optional.empty();
    private BooleanSupplier expired = () -> false;
    private BooleanSupplier mayPostpone = () -> false;
    private boolean begun;

    RunAttempt(LockJob job, RunCondition condition, Supplier<Optional<JobSchedule>> schedule) {
        this.job = job;
        this.condition = condition;
        this.schedule = schedule;
    }

    /** Lets the run of a tick announce the following ticks. */
    RunAttempt announcing(Timetable timetable) {
        if (condition instanceof TickCondition tick) {
            completion = Optional.of(() -> job.schedules().completion(tick, timetable));
        }
        return this;
    }

    /** Gives the attempt up if slow requests have made it too late to claim the run. */
    RunAttempt unless(BooleanSupplier tooLate) {
        expired = tooLate;
        return this;
    }

    /** Says whether a claimed run whose start cannot be recorded is left to a later attempt. */
    RunAttempt postponingIf(BooleanSupplier allowed) {
        mayPostpone = allowed;
        return this;
    }

    /** Returns whether the work has begun. If not, a failure has not used the run up. */
    boolean hasBegun() {
        return begun;
    }

    <X extends Throwable> Outcome run(LockJob.Work<X> work) throws X, InterruptedException {
        job.requireSupport();
        if (!condition.isDue()) {
            return Outcome.NOT_DUE;
        }
        if (job.currentPause().isPresent()) {
            return Outcome.PAUSED;
        }
        AcquireOptions atOnce = job.options().waitAtMost(Duration.ZERO).waiting(Waiting.queue());
        try (Hold hold = job.client().lock(job.name()).tryAcquire(atOnce).orElse(null)) {
            if (hold == null) {
                return Outcome.BUSY;
            }
            return expired.getAsBoolean() ? Outcome.EXPIRED : runUnder(hold, work);
        }
    }

    private <X extends Throwable> Outcome runUnder(Hold hold, LockJob.Work<X> work) throws X, InterruptedException {
        JobExecution execution = job.execution(hold, schedule);
        condition.lockAcquired(hold.token());
        try {
            if (!condition.claim()) {
                return Outcome.NOT_DUE;
            }
            execution.start(mayPostpone);
            begun = true;
            condition.workBegins();
            execution.complete(work, () -> endAndRelease(execution, hold));
            return Outcome.RAN;
        } finally {
            if (begun) {
                completion.map(Supplier::get).ifPresent(execution::sendAfterRun);
            } else {
                condition.abandon();
            }
        }
    }

    private void endAndRelease(JobExecution execution, Hold hold) {
        if (hold.isValid()) {
            execution.attempt(condition::runEnded);
        }
        hold.close();
    }
}
