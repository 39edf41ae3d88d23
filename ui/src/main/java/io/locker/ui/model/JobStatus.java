package io.locker.ui.model;

import io.locker.api.DurationText;
import io.locker.api.JobState;
import io.locker.api.Liveness;
import io.locker.api.LockName;
import io.locker.api.LockStatus;
import io.locker.jobs.history.JobHistory;
import io.locker.jobs.history.JobRun;
import io.locker.jobs.history.JobStart;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * A job of {@code locker run} or of a Java program.
 *
 * @param history its recorded runs, with the ages as of the read
 * @param unrecordedRun a holder of the job's lock while no start is recorded, such as a run by hand
 * @param readAt when the history was read, on the monitor's clock
 */
public record JobStatus(JobHistory history, Optional<ObservedLock.Holder> unrecordedRun, long readAt) {

    /** Returns the status from a single read of a job's history and of its lock, if that may be inspected. */
    public static JobStatus of(JobHistory history, Optional<LockStatus> lock) {
        return of(history, lock.map(status -> new LockTracker(0, Map.of()).observe(status, null)), 0);
    }

    static JobStatus of(ObservedLock stored, Function<LockName, Optional<ObservedLock>> locks) {
        JobHistory history = stored.job().orElseThrow();
        return of(history, locks.apply(history.job()), stored.readAt());
    }

    private static JobStatus of(JobHistory history, Optional<ObservedLock> lock, long readAt) {
        Optional<ObservedLock.Holder> run = lock.filter(any -> history.running().isEmpty()).stream()
                .flatMap(held -> held.holders().stream())
                .filter(holder -> !holder.released() && !holder.who().isDead() && !hasEnded(holder, history))
                .findFirst();
        return new JobStatus(history, run, readAt);
    }

    /** Returns whether a run is in progress, recorded or not. */
    public boolean running() {
        return unrecordedRun.isPresent() || !history.running().isEmpty();
    }

    /** The job's lock may have been read before the history, and then still shows a run that has ended since. */
    private static boolean hasEnded(ObservedLock.Holder holder, JobHistory history) {
        return history.runs().stream()
                .anyMatch(run -> run.isRunOf(holder.who().client().name(), holder.token()));
    }

    /** Returns the state of the job. */
    public JobState state() {
        JobState recorded = history.state();
        return running() && recorded.compareTo(JobState.RUNNING) > 0 ? JobState.RUNNING : recorded;
    }

    /** Returns the state in words for people. */
    public String label() {
        return state() == JobState.UNKNOWN ? "not run yet" : state().label();
    }

    /** Returns whether the job has failed, has died or is overdue. */
    public boolean needsAttention() {
        return state() != JobState.UNKNOWN && state().needsAttention();
    }

    public boolean isPaused() {
        return history.status().info().pause().isPresent();
    }

    /** Returns the reason for the state and any current run, or an empty string. The function formats a holder. */
    public String detail(View view, UnaryOperator<String> holder) {
        List<String> parts = new ArrayList<>();
        history.status().describePause(holder).ifPresent(parts::add);
        if (state() == JobState.OVERDUE) {
            parts.add(history.whyOverdue(DurationText::of));
        } else if (state() == JobState.FAILED || state() == JobState.DIED) {
            JobRun last = history.runs().getFirst();
            parts.add(failure(last) + " " + elapsed(view, endOf(last)) + " ago "
                    + JobRun.place(holder.apply(last.holder())));
        }
        if (!history.running().isEmpty()) {
            JobStart oldest = history.running().getFirst();
            parts.add("running for " + elapsed(view, before(oldest.age())) + " "
                    + JobRun.place(holder.apply(oldest.holder()))
                    + (oldest.liveness() == Liveness.UNKNOWN ? ", liveness unknown" : ""));
        }
        describeUnrecordedRun(since -> elapsed(view, since), holder).ifPresent(parts::add);
        history.status().describeMisses().ifPresent(parts::add);
        return String.join("; ", parts);
    }

    /** Describes the {@link #unrecordedRun}. The functions format the time since its grant, and its holder. */
    public Optional<String> describeUnrecordedRun(Function<Since, String> elapsed, UnaryOperator<String> holder) {
        return unrecordedRun.map(run -> "running"
                + (run.since().atLeast() ? " " : " for " + elapsed.apply(run.since()) + " ")
                + JobRun.place(holder.apply(run.who().client().name())) + ", not recorded"
                + (run.who().liveness() == Liveness.UNKNOWN ? ", liveness unknown" : ""));
    }

    private static String failure(JobRun run) {
        return switch (run.ending()) {
            case EXITED -> run.outcome() + ",";
            case NOT_STARTED -> "could not start, exit code " + run.exitCode() + ",";
            case STOPPED -> "told to stop, exit code " + run.exitCode() + ",";
            case DIED -> "started";
        };
    }

    private static String elapsed(View view, Since since) {
        Duration elapsed = view.elapsed(since);
        return elapsed.toSeconds() == 0
                ? "0 s"
                : DurationText.of(
                        elapsed.truncatedTo(elapsed.toHours() == 0 ? ChronoUnit.SECONDS : ChronoUnit.MINUTES));
    }

    /** Returns when a run ended. */
    public Since endOf(JobRun run) {
        return before(run.timing().sinceEnd());
    }

    private Since before(Duration age) {
        return new Since(readAt - TimeUnit.NANOSECONDS.convert(age), false);
    }
}
