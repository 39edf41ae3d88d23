package io.locker.cli.commands;

import io.locker.cli.support.Durations;
import io.locker.cli.support.HolderText;
import io.locker.cli.support.Json;
import io.locker.cli.support.SafeText;
import io.locker.ui.jobs.JobHistory;
import io.locker.ui.jobs.JobRun;
import java.time.Duration;
import java.time.temporal.ChronoUnit;

/** Formats the history of a job as text and as JSON. */
final class JobOutput {
    private JobOutput() {}

    /** Returns one line with the last run and, if that failed, the last success. */
    static String line(JobHistory history) {
        String name = SafeText.of(history.job().value()) + "  ";
        if (history.runs().isEmpty()) {
            return name + "no recorded runs";
        }
        JobRun last = history.runs().get(0);
        String when = ago(last) + " on " + HolderText.who(last.holder(), "");
        if (last.succeeded()) {
            return name + "succeeded " + when;
        }
        return name + "failed with exit code " + last.exitCode() + ", " + when + "; "
                + history.lastSuccess().map(run -> "last success " + ago(run)).orElse("no recorded success");
    }

    /** Returns {@link #line}, and one more line for each run. */
    static String page(JobHistory history) {
        StringBuilder page = new StringBuilder(line(history));
        for (JobRun run : history.runs()) {
            page.append("\n  ").append(run.timing().startedAt().truncatedTo(ChronoUnit.SECONDS));
            page.append("  exit code ").append(run.exitCode());
            page.append(" after ").append(Durations.describe(run.timing().duration()));
            page.append(" on ").append(HolderText.who(run.holder(), ""));
            page.append(", token ").append(run.token());
        }
        return page.toString();
    }

    private static String ago(JobRun run) {
        Duration sinceEnd = run.timing().sinceEnd();
        return Durations.describe(sinceEnd.abs()) + (sinceEnd.isNegative() ? " in the future" : " ago");
    }

    static String json(JobHistory history) {
        return new Json()
                .string("name", history.job().value())
                .number(
                        "sinceLastSuccessMillis",
                        history.lastSuccess().map(run -> run.timing().sinceEnd().toMillis()))
                .array("runs", history.runs().stream().map(JobOutput::json).toList())
                .toString();
    }

    private static String json(JobRun run) {
        return new Json()
                .string("holder", run.holder())
                .string("startedAt", run.timing().startedAt().toString())
                .number("ageMillis", run.timing().age().toMillis())
                .number("durationMillis", run.timing().duration().toMillis())
                .number("exitCode", run.exitCode())
                .string("token", run.token().toString())
                .toString();
    }
}
