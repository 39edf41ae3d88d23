package io.locker.ui.jobs;

import io.locker.api.FencingToken;
import io.locker.api.LockInfo;
import io.locker.api.LockName;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The latest runs of a job, and their stored form.
 *
 * <p>The history is the value of a second lock, {@code NAME~runs}, because earlier versions honour {@code --once-per}
 * only if the value of the job's own lock is exactly their record. The name has a suffix instead of a prefix, so that
 * access rules for a prefix cover both locks.
 *
 * <p>The value has a header line with the job's name, and one line for each run: the start in epoch milliseconds, the
 * milliseconds from the start to the writing of the value, the duration in milliseconds, the exit code, the token and
 * the holder.
 *
 * @param job the name of the job's lock
 * @param runs the runs, the most recently finished first
 */
public record JobHistory(LockName job, List<JobRun> runs) {
    /**
     * The maximum number of recent runs in a history. Together with one older success, they fit into a value even with
     * the longest names.
     */
    public static final int MAX_RUNS = 10;

    private static final String SUFFIX = "~runs";
    private static final String HEADER = "locker runs/1 ";
    private static final Pattern RUN =
            Pattern.compile("(\\d{1,15}) (-?\\d{1,15}) (\\d{1,15}) (\\d{1,3}) (\\d{1,19}) (.*)", Pattern.DOTALL);

    /**
     * Creates a history with a copy of the list.
     *
     * @param job the name of the job's lock
     * @param runs the runs, the most recently finished first
     */
    public JobHistory {
        runs = List.copyOf(runs);
    }

    /**
     * Returns whether a lock stores the history of a job.
     *
     * @param lock any lock
     * @return true if its name and its value are those of a history
     */
    public static boolean isStoredIn(LockInfo lock) {
        return mayBeStoredIn(lock.name().value())
                && lock.value().filter(value -> value.text().startsWith(HEADER)).isPresent();
    }

    /**
     * Returns whether a lock with this name can store a history.
     *
     * @param name the name of any lock
     * @return true if the name has the suffix of a history
     */
    public static boolean mayBeStoredIn(String name) {
        return name.endsWith(SUFFIX);
    }

    /**
     * Returns the most recent successful run.
     *
     * @return the run, or empty if none is recorded
     */
    public Optional<JobRun> lastSuccess() {
        return runs.stream().filter(JobRun::succeeded).findFirst();
    }

    /**
     * Returns whether a successful run ended within the given time. A run from further in the future was recorded with
     * a wrong clock, and does not count.
     *
     * @param limit the maximum time since the end of the run
     * @return true if there is such a run
     */
    public boolean hasSucceededWithin(Duration limit) {
        return runs.stream()
                .anyMatch(
                        run -> run.succeeded() && run.timing().sinceEnd().abs().compareTo(limit) <= 0);
    }

    /** Returns the name of the lock that stores the history of a job. */
    public static LockName lockOf(LockName job) {
        try {
            return new LockName(job.value() + SUFFIX);
        } catch (IllegalArgumentException tooLong) {
            return new LockName(LockName.encode(job.value() + SUFFIX).value() + SUFFIX);
        }
    }

    /**
     * Returns a copy with the given run added and old runs removed. The last success outlasts any number of failures,
     * up to the maximum age.
     */
    public JobHistory with(JobRun run, Duration maxAge) {
        List<JobRun> all = Stream.concat(Stream.of(run), runs.stream())
                .filter(each -> each.timing().sinceEnd().compareTo(maxAge) <= 0)
                .toList();
        List<JobRun> kept = new ArrayList<>(all.subList(0, Math.min(MAX_RUNS, all.size())));
        if (kept.stream().noneMatch(JobRun::succeeded)) {
            new JobHistory(job, all).lastSuccess().ifPresent(kept::add);
        }
        return new JobHistory(job, kept);
    }

    /**
     * Returns the history in an attached value, with the ages of its runs brought up to date.
     *
     * @param value the value of any lock
     * @param backendHasClock whether the value's age is known; if not, the ages come from the hosts' wall clocks
     * @return the history, or empty if the value is something else
     */
    public static Optional<JobHistory> from(LockInfo.AttachedValue value, boolean backendHasClock) {
        return decode(value.text())
                .map(history -> history.withAges(timing -> backendHasClock
                        ? timing.age().plus(value.age())
                        : Duration.between(timing.startedAt(), Instant.now())));
    }

    private JobHistory withAges(Function<JobRun.Timing, Duration> age) {
        return new JobHistory(
                job,
                runs.stream().map(run -> run.withAge(age.apply(run.timing()))).toList());
    }

    /** Returns this history encoded as an attached value. */
    public String encode() {
        return HEADER + job.value() + runs.stream().map(JobHistory::encode).collect(Collectors.joining());
    }

    private static String encode(JobRun run) {
        JobRun.Timing timing = run.timing();
        return "\n" + timing.startedAt().toEpochMilli() + " " + timing.age().toMillis() + " "
                + timing.duration().toMillis() + " " + run.exitCode() + " " + run.token() + " " + run.holder();
    }

    /** Parses a history, skipping malformed lines; returns empty if the text is not a history. */
    public static Optional<JobHistory> decode(String text) {
        List<String> lines = text.lines().toList();
        if (!text.startsWith(HEADER)) {
            return Optional.empty();
        }
        try {
            return Optional.of(new JobHistory(
                    new LockName(lines.get(0).substring(HEADER.length())),
                    lines.stream()
                            .skip(1)
                            .flatMap(line -> decodeRun(line).stream())
                            .toList()));
        } catch (IllegalArgumentException invalidName) {
            return Optional.empty();
        }
    }

    private static Optional<JobRun> decodeRun(String line) {
        Matcher fields = RUN.matcher(line);
        if (!fields.matches()) {
            return Optional.empty();
        }
        JobRun.Timing timing = new JobRun.Timing(
                Instant.ofEpochMilli(Long.parseLong(fields.group(1))),
                Duration.ofMillis(Long.parseLong(fields.group(2))),
                Duration.ofMillis(Long.parseLong(fields.group(3))));
        try {
            return Optional.of(new JobRun(
                    fields.group(6), FencingToken.parse(fields.group(5)), Integer.parseInt(fields.group(4)), timing));
        } catch (IllegalArgumentException invalidToken) {
            return Optional.empty();
        }
    }
}
