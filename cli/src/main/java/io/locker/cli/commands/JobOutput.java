package io.locker.cli.commands;

import io.locker.api.FencingToken;
import io.locker.api.JobScheduleInfo;
import io.locker.api.JobState;
import io.locker.api.Liveness;
import io.locker.cli.support.Durations;
import io.locker.cli.support.HolderText;
import io.locker.cli.support.SafeText;
import io.locker.jobs.history.JobHistory;
import io.locker.jobs.history.JobRun;
import io.locker.jobs.history.JobSchedule;
import io.locker.jobs.history.JobStart;
import io.locker.ui.model.JobStatus;
import io.locker.ui.text.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Formats the history of a job as text and as JSON.
 *
 * <p>The names of the JSON fields are promised; new ones may come.
 *
 * <ul>
 *   <li>{@code nextTick} is a time, and {@code missedTicks} lists the times of the latest missed ticks.
 *   <li>{@code paused} is null, or has the fields {@code by} and {@code at}.
 *   <li>{@code sinceLastSuccessMillis} counts from the end of the last successful run. It may be null, as may
 *       {@code periodMillis} and {@code overdueAfterMillis}.
 *   <li>{@code running} lists the recorded runs that are in progress, and {@code runs} the finished ones. A run's
 *       {@code ageMillis} counts from its start. {@code startedAt} comes from the clock of the host that ran the job.
 * </ul>
 *
 * <p>A run's {@code ending} says how it ended, and its {@code exitCode} is 0 only for a success:
 *
 * <ul>
 *   <li>For {@code exited}, and for {@code not-started} if the command could not be started, it is the exit code of
 *       {@code locker run}.
 *   <li>For {@code stopped}, it is that code too. But if the command handled a signal and exited with 0, it is 128 plus
 *       the signal's number.
 *   <li>For {@code died}, it is 137, and {@code durationMillis} is 0 because it is unknown.
 *   <li>For a failed run of a Java job, it is 1, and {@code exception} has the name of the exception's class.
 * </ul>
 */
final class JobOutput {
    private JobOutput() {}

    /**
     * Returns one line with the state, any current run, the last success unless the state says it, and the next run.
     */
    static String line(JobStatus job) {
        JobHistory history = job.history();
        List<String> parts = new ArrayList<>();
        JobState state = job.state();
        history.status().describePause(holder -> HolderText.who(holder, "")).ifPresent(parts::add);
        if (state == JobState.UNKNOWN) {
            parts.add("no recorded runs");
        } else if (state == JobState.OVERDUE) {
            parts.add("overdue: " + history.whyOverdue(Durations::describe));
        } else if (state != JobState.RUNNING) {
            parts.add(result(history.runs().getFirst()));
        }
        history.running().stream().findFirst().ifPresent(oldest -> {
            int others = history.running().size() - 1;
            parts.add(running(oldest) + (others == 0 ? "" : " (and " + others + " more)"));
        });
        job.describeUnrecordedRun(
                        since -> Durations.describe(since.until(job.readAt())), holder -> HolderText.who(holder, ""))
                .ifPresent(parts::add);
        if (state != JobState.UNKNOWN && state != JobState.SUCCEEDED) {
            parts.add(
                    history.lastSuccess().map(run -> "last success " + ago(run)).orElse("no recorded success"));
        }
        history.status().describeMisses().ifPresent(parts::add);
        String next = history.nextRun().equals(history.status().info().nextTick()) ? "next tick at " : "next run at ";
        history.nextRun().ifPresent(time -> parts.add(next + time.truncatedTo(ChronoUnit.SECONDS)));
        return SafeText.of(history.job().value()) + "  " + String.join("; ", parts);
    }

    private static String result(JobRun run) {
        String separator = run.ending() == JobRun.Ending.DIED ? ", started " : run.succeeded() ? " " : ", ";
        return run.result() + separator + ago(run) + place(run.holder());
    }

    private static String place(String holder) {
        return " " + JobRun.place(HolderText.who(holder, ""));
    }

    private static String running(JobStart start) {
        return "running for " + Durations.describe(start.age().isNegative() ? Duration.ZERO : start.age())
                + place(start.holder())
                + (start.liveness() == Liveness.UNKNOWN ? ", liveness unknown" : "");
    }

    /** Returns {@link #line}, and one more line for each run and each recent missed tick. */
    static String page(JobStatus job) {
        JobHistory history = job.history();
        StringBuilder page = new StringBuilder(line(job));
        for (int i = history.running().size() - 1; i >= 0; i--) {
            JobStart start = history.running().get(i);
            page.append(row(start.startedAt(), running(start), start.token()));
        }
        for (JobRun run : history.runs()) {
            String exit = (run.succeeded() && !mayBeCommand(run) ? "succeeded" : run.outcome()) + " after "
                    + Durations.describe(run.timing().duration());
            String end = switch (run.ending()) {
                case EXITED -> exit;
                case STOPPED -> "stopped, " + exit;
                case NOT_STARTED -> "not started, exit code " + run.exitCode();
                case DIED -> "died";
            };
            page.append(row(run.timing().startedAt(), end + place(run.holder()), run.token()));
        }
        history.status().info().missedTicks().forEach(missed -> page.append("\n  " + missed.tick() + "  missed"));
        return page.toString();
    }

    /** No record says what ran, but a command is always named {@code HOST:PID}, and scripts read its exit code. */
    private static boolean mayBeCommand(JobRun run) {
        return run.holder().matches("\\S+:\\d+");
    }

    private static String row(Instant startedAt, String text, FencingToken token) {
        return "\n  " + startedAt.truncatedTo(ChronoUnit.SECONDS) + "  " + text + ", token " + token;
    }

    private static String ago(JobRun run) {
        Duration sinceEnd = run.timing().sinceEnd();
        return Durations.describe(sinceEnd.abs()) + (sinceEnd.isNegative() ? " in the future" : " ago");
    }

    static String json(JobStatus job) {
        JobHistory history = job.history();
        Optional<JobSchedule> schedule = history.schedule();
        JobScheduleInfo ticks = history.status().info();
        return new JsonObject()
                .put("name", history.job().value())
                .put("state", job.state().label())
                .put(
                        "periodMillis",
                        schedule.map(each -> each.period().toMillis()).filter(millis -> millis > 0))
                .put(
                        "overdueAfterMillis",
                        schedule.map(each -> each.overdueAfter().toMillis()))
                .put(
                        "sinceLastSuccessMillis",
                        history.lastSuccess().map(run -> run.timing().sinceEnd().toMillis()))
                .put("running", history.running().stream().map(JobOutput::json).toList())
                .put("runs", history.runs().stream().map(JobOutput::json).toList())
                .put("nextTick", ticks.nextTick().map(Instant::toString))
                .put("missedCount", ticks.missedCount())
                .put(
                        "missedTicks",
                        ticks.missedTicks().stream()
                                .map(missed -> missed.tick().toString())
                                .toList())
                .put(
                        "paused",
                        ticks.pause()
                                .map(pause -> new JsonObject()
                                        .put("by", pause.by())
                                        .put("at", pause.at().toString())))
                .toString();
    }

    private static JsonObject json(JobStart start) {
        return new JsonObject()
                .put("holder", start.holder())
                .put("startedAt", start.startedAt().toString())
                .put("ageMillis", start.age().toMillis())
                .put("liveness", start.liveness().name().toLowerCase(Locale.ROOT))
                .put("token", start.token().toString());
    }

    private static JsonObject json(JobRun run) {
        JsonObject fields = new JsonObject()
                .put("holder", run.holder())
                .put("startedAt", run.timing().startedAt().toString())
                .put("ageMillis", run.timing().age().toMillis())
                .put("durationMillis", run.timing().duration().toMillis())
                .put("ending", run.ending().label())
                .put("exitCode", run.exitCode())
                .put("token", run.token().toString());
        return run.exception().map(name -> fields.put("exception", name)).orElse(fields);
    }
}
