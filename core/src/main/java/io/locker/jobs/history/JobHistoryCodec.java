package io.locker.jobs.history;

import io.locker.api.FencingToken;
import io.locker.api.Liveness;
import io.locker.api.LockName;
import io.locker.jobs.history.JobRun.Ending;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The stored form of a {@link JobHistory}. Times are in milliseconds, and an age counts to the writing of the value.
 *
 * <pre>
 * locker runs/1 JOB
 * START AGE DURATION EXIT-CODE TOKEN HOLDER    a finished run
 * ending stopped                               how the run on the line above ended, unless it exited by itself
 * exception CLASS                              what the run on the line above threw
 * schedule PERIOD OVERDUE-AFTER
 * started START AGE TOKEN HOLDER               a run that has not finished
 * </pre>
 *
 * <p>A reader skips the lines that it does not know, and drops them when it writes. A stored history may have only the
 * lines of finished runs, so those must be right without the others.
 */
final class JobHistoryCodec {
    private static final String HEADER = JobRecordKind.RUNS.header();

    /** The maximum length of an attached value. */
    private static final int MAX_LENGTH = 4_000;

    private static final String ENDING = "ending ";
    private static final String EXCEPTION = "exception ";
    private static final Pattern CLASS_NAME = Pattern.compile("[\\p{L}\\p{N}_$.]{1,200}");
    private static final Pattern RUN =
            Pattern.compile("(\\d{1,15}) (-?\\d{1,15}) (\\d{1,15}) (\\d{1,3}) (\\d{1,19}) (.*)", Pattern.DOTALL);
    private static final Pattern START =
            Pattern.compile("started (\\d{1,15}) (-?\\d{1,15}) (\\d{1,19}) (.*)", Pattern.DOTALL);
    private static final Pattern SCHEDULE = Pattern.compile("schedule (\\d{1,15}) (\\d{1,15})");

    private JobHistoryCodec() {}

    /**
     * Omits the exceptions of the oldest runs if the value would be too long. Omits the latest starts if so many runs
     * share the lock that they still do not fit; their ends are recorded nevertheless.
     */
    static String encode(JobHistory history) {
        int exceptions = history.runs().size();
        String text = encode(history, exceptions);
        while (text.length() > MAX_LENGTH) {
            text = exceptions > 0 ? encode(history, --exceptions) : text.substring(0, text.lastIndexOf('\n'));
        }
        return text;
    }

    private static String encode(JobHistory history, int runsWithException) {
        StringBuilder text = new StringBuilder(HEADER).append(history.job().value());
        for (int i = 0; i < history.runs().size(); i++) {
            JobRun run = history.runs().get(i);
            JobRun.Timing timing = run.timing();
            text.append("\n" + timing.startedAt().toEpochMilli() + " "
                    + timing.age().toMillis() + " " + timing.duration().toMillis() + " " + run.exitCode() + " "
                    + run.token() + " " + run.holder());
            if (run.ending() != Ending.EXITED) {
                text.append("\n" + ENDING + run.ending().label());
            } else if (i < runsWithException) {
                run.exception()
                        .filter(CLASS_NAME.asMatchPredicate())
                        .ifPresent(name -> text.append("\n" + EXCEPTION + name));
            }
        }
        history.schedule()
                .ifPresent(schedule ->
                        text.append("\nschedule " + schedule.period().toMillis() + " "
                                + schedule.overdueAfter().toMillis()));
        for (JobStart start : history.running()) {
            text.append("\nstarted " + start.startedAt().toEpochMilli() + " "
                    + start.age().toMillis() + " " + start.token() + " " + start.holder());
        }
        return text.toString();
    }

    static Optional<JobHistory> decode(String text) {
        if (!text.startsWith(HEADER)) {
            return Optional.empty();
        }
        List<String> lines = text.lines().toList();
        LockName job;
        try {
            job = new LockName(lines.getFirst().substring(HEADER.length()));
        } catch (IllegalArgumentException invalidName) {
            return Optional.empty();
        }
        List<JobRun> runs = new ArrayList<>();
        List<JobStart> running = new ArrayList<>();
        Optional<JobSchedule> schedule = Optional.empty();
        for (int i = 1; i < lines.size(); i++) {
            Matcher fields = RUN.matcher(lines.get(i));
            try {
                if (fields.matches()) {
                    runs.add(run(fields, i + 1 < lines.size() ? lines.get(i + 1) : ""));
                } else if (fields.usePattern(START).matches()) {
                    running.add(start(fields));
                } else if (fields.usePattern(SCHEDULE).matches()) {
                    schedule = Optional.of(new JobSchedule(millis(fields, 1), millis(fields, 2)));
                }
            } catch (IllegalArgumentException invalidToken) {
                // The line is skipped like any other malformed one.
            }
        }
        return Optional.of(new JobHistory(job, runs, running, schedule));
    }

    private static JobRun run(Matcher fields, String nextLine) {
        int exitCode = Integer.parseInt(fields.group(4));
        Ending ending = Stream.of(Ending.values())
                .filter(each -> exitCode != 0 && nextLine.equals(ENDING + each.label()))
                .findFirst()
                .orElse(Ending.EXITED);
        JobRun.Timing timing = new JobRun.Timing(startedAt(fields), millis(fields, 2), millis(fields, 3));
        Optional<String> exception = exitCode != 0 && nextLine.startsWith(EXCEPTION)
                ? Optional.of(nextLine.substring(EXCEPTION.length())).filter(CLASS_NAME.asMatchPredicate())
                : Optional.empty();
        return new JobRun(fields.group(6), FencingToken.parse(fields.group(5)), exitCode, timing, ending, exception);
    }

    private static JobStart start(Matcher fields) {
        FencingToken token = FencingToken.parse(fields.group(3));
        return new JobStart(fields.group(4), token, startedAt(fields), millis(fields, 2), Liveness.UNKNOWN);
    }

    private static Instant startedAt(Matcher fields) {
        return Instant.ofEpochMilli(Long.parseLong(fields.group(1)));
    }

    private static Duration millis(Matcher fields, int group) {
        return Duration.ofMillis(Long.parseLong(fields.group(group)));
    }
}
