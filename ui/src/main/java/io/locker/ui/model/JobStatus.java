package io.locker.ui.model;

import io.locker.api.DurationText;
import io.locker.api.JobState;
import io.locker.api.Liveness;
import io.locker.api.LockName;
import io.locker.jobs.history.JobHistory;
import io.locker.jobs.history.JobRun;
import io.locker.jobs.history.JobStart;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * A job of {@code locker run} or of a Java program.
 *
 * @param history its recorded runs, with the ages as of the read
 * @param running whether a run has started, or the job's lock has a holder that has recorded no start
 * @param readAt when the history was read, on the monitor's clock
 */
public record JobStatus(JobHistory history, boolean running, long readAt) {

    static JobStatus of(ObservedLock stored, Function<LockName, Optional<ObservedLock>> locks) {
        JobHistory history = stored.job().orElseThrow();
        boolean isHeld = locks.apply(history.job()).stream()
                .flatMap(lock -> lock.holders().stream())
                .anyMatch(holder -> !holder.released() && !holder.who().isDead() && !hasEnded(holder, history));
        return new JobStatus(history, isHeld || !history.running().isEmpty(), stored.readAt());
    }

    /** The job's lock may have been read before the history, and then still shows a run that has ended since. */
    private static boolean hasEnded(ObservedLock.Holder holder, JobHistory history) {
        return history.runs().stream()
                .anyMatch(run -> run.isRunOf(holder.who().client().name(), holder.token()));
    }

    /** Returns the state of the job. */
    public JobState state() {
        JobState recorded = history.state();
        return running && recorded.compareTo(JobState.RUNNING) > 0 ? JobState.RUNNING : recorded;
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
            JobRun last = history.runs().get(0);
            parts.add(failure(last) + " " + elapsed(view, endOf(last)) + " ago "
                    + JobRun.place(holder.apply(last.holder())));
        }
        if (!history.running().isEmpty()) {
            JobStart oldest = history.running().get(0);
            parts.add("running for " + elapsed(view, before(oldest.age())) + " "
                    + JobRun.place(holder.apply(oldest.holder()))
                    + (oldest.liveness() == Liveness.UNKNOWN ? ", liveness unknown" : ""));
        }
        history.status().describeMisses().ifPresent(parts::add);
        return String.join("; ", parts);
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
