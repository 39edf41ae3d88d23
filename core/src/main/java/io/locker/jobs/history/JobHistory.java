package io.locker.jobs.history;

import io.locker.api.FencingToken;
import io.locker.api.JobInfo;
import io.locker.api.JobState;
import io.locker.api.Liveness;
import io.locker.api.LockInfo;
import io.locker.api.LockName;
import io.locker.api.LockStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The latest runs of a job, and its schedule.
 *
 * <p>The history is the value of the lock {@code NAME~runs}. {@link JobHistoryCodec} describes the value.
 *
 * @param runs the finished runs, the most recently finished first
 * @param running the unfinished runs, the oldest first; {@link JobReader} moves those that have died to {@code runs}
 * @param schedule how often the job is expected to run, if that is known
 * @param status what the announced schedule adds; not stored here, set by {@link JobReader}, and not kept by copies
 */
public record JobHistory(
        LockName job,
        List<JobRun> runs,
        List<JobStart> running,
        Optional<JobSchedule> schedule,
        ScheduleStatus status) {
    /**
     * The maximum number of recent runs in a history. Together with one older success, they fit into a value even with
     * the longest names.
     */
    public static final int MAX_RUNS = 10;

    /** A shorter run never counts as hanging, however short the job's period is. */
    private static final Duration SHORTEST_HANG = Duration.ofMinutes(1);

    /** Monitoring has seen a dead run by this age, however often the job runs. */
    private static final Duration MEMORY_OF_DEATH = Duration.ofHours(1);

    /** Creates a history with copies of the lists. */
    public JobHistory {
        runs = List.copyOf(runs);
        running = List.copyOf(running);
    }

    public JobHistory(LockName job, List<JobRun> runs, List<JobStart> running, Optional<JobSchedule> schedule) {
        this(job, runs, running, schedule, ScheduleStatus.NONE);
    }

    /** Creates a history of finished runs, without a schedule. */
    public JobHistory(LockName job, List<JobRun> runs) {
        this(job, runs, List.of(), Optional.empty());
    }

    /** Returns the state of the job, as of the ages in this history. */
    public JobState state() {
        if (!runs.isEmpty() && !runs.getFirst().succeeded()) {
            return runs.getFirst().state();
        }
        if (isOverdue()) {
            return JobState.OVERDUE;
        }
        if (!running.isEmpty()) {
            return JobState.RUNNING;
        }
        return runs.isEmpty() ? JobState.UNKNOWN : JobState.SUCCEEDED;
    }

    private boolean isOverdue() {
        if (status.info().pause().isPresent()) {
            return false;
        }
        if (!running.isEmpty()) {
            return limitOfRun().filter(this::hangs).isPresent();
        }
        return status.setsDeadline()
                ? status.overdueRun().isPresent()
                : schedule.filter(expected -> restsLongerThan(expected.overdueAfter()))
                        .isPresent();
    }

    /** Returns why an overdue job is so, for people. The function formats a duration. */
    public String whyOverdue(Function<Duration, String> format) {
        if (!running.isEmpty()) {
            return "the run has not finished within "
                    + format.apply(limitOfRun().orElseThrow());
        }
        return status.overdueRun()
                .map(due -> "the run that was due at " + due.truncatedTo(ChronoUnit.SECONDS) + " has not started")
                .orElseGet(() -> "no run has finished within "
                        + format.apply(schedule.orElseThrow().overdueAfter()));
    }

    /** Only a success shows how long a run takes. Without one, it may last until the following run is overdue. */
    private Optional<Duration> limitOfRun() {
        return Stream.of(schedule.map(JobSchedule::overdueAfter), lastSuccess().flatMap(any -> status.graceOfRun()))
                .flatMap(Optional::stream)
                .min(Comparator.naturalOrder());
    }

    /** A job may take longer than its limit, so a run hangs only if it also takes twice as long as each success. */
    private boolean hangs(Duration limit) {
        Duration age = running.getFirst().age().abs();
        return age.compareTo(limit) > 0
                && age.compareTo(SHORTEST_HANG) > 0
                && runs.stream()
                        .filter(JobRun::succeeded)
                        .allMatch(run -> age.compareTo(run.timing().duration().multipliedBy(2)) > 0);
    }

    /** A run from far in the future was recorded with a wrong clock, and must not keep the job from being late. */
    private boolean restsLongerThan(Duration limit) {
        return !runs.isEmpty()
                && runs.getFirst().timing().sinceEnd().abs().compareTo(limit) > 0
                && status.sinceResume().map(time -> time.compareTo(limit) > 0).orElse(true);
    }

    /** Returns the next tick, or when an interval is due again. A run in progress may still move the latter. */
    public Optional<Instant> nextRun() {
        return Stream.of(status.info().nextTick(), status.intervalRun().filter(due -> running.isEmpty()))
                .flatMap(Optional::stream)
                .min(Comparator.naturalOrder());
    }

    /** Returns this history as programs see it. */
    public JobInfo info() {
        List<JobInfo.Run> all = new ArrayList<>();
        running.forEach(start -> all.add(0, start.info()));
        runs.forEach(run -> all.add(run.info()));
        return new JobInfo(job, state(), all);
    }

    /** Returns whether a name has the suffix of a history or of an announced schedule. */
    public static boolean mayBeStoredIn(String name) {
        return name.endsWith(JobRecordKind.RUNS.suffix()) || name.endsWith(JobRecordKind.SCHEDULE.suffix());
    }

    /** Returns the most recent successful run, if one is recorded. */
    public Optional<JobRun> lastSuccess() {
        return runs.stream().filter(JobRun::succeeded).findFirst();
    }

    /**
     * Returns whether a successful run ended within the given time. A run from further in the future was recorded with
     * a wrong clock, and does not count.
     */
    public boolean hasSucceededWithin(Duration limit) {
        return runs.stream()
                .anyMatch(
                        run -> run.succeeded() && run.timing().sinceEnd().abs().compareTo(limit) <= 0);
    }

    /** Returns the name of the lock that stores the history of a job. */
    public static LockName lockOf(LockName job) {
        return JobRecordKind.RUNS.lockOf(job);
    }

    public JobHistory with(JobSchedule expected) {
        return new JobHistory(job, runs, running, Optional.of(expected));
    }

    /** Returns a copy with the given start added. */
    public JobHistory with(JobStart start) {
        return new JobHistory(
                job, runs, Stream.concat(running.stream(), Stream.of(start)).toList(), schedule);
    }

    /**
     * Returns a copy with the given run in place of its start, and without old runs. A run that is already listed, for
     * example as dead, keeps its position behind later runs.
     */
    public JobHistory with(JobRun run, Duration maxAge) {
        List<JobRun> all = new ArrayList<>(runs);
        all.replaceAll(each -> each.isRunOf(run.holder(), run.token()) ? run : each);
        if (!all.contains(run)) {
            all.add(0, run);
        }
        List<JobStart> others = running.stream()
                .filter(start -> !run.isRunOf(start.holder(), start.token()))
                .toList();
        return new JobHistory(job, all, others, schedule).trimmed(maxAge);
    }

    JobHistory withStatus(ScheduleStatus other) {
        return new JobHistory(job, runs, running, schedule, other);
    }

    JobHistory without(String holder, FencingToken token) {
        return new JobHistory(
                job,
                runs.stream().filter(run -> !run.isRunOf(holder, token)).toList(),
                running.stream()
                        .filter(start -> !start.died().isRunOf(holder, token))
                        .toList(),
                schedule);
    }

    /** Returns whether the run with the given token has recorded its end. */
    public boolean hasEndOf(long token) {
        return runs.stream().anyMatch(run -> run.token().value() == token && run.ending() != JobRun.Ending.DIED);
    }

    /** Returns whether a run with the given token is listed, finished or not. */
    public boolean hasRunWith(long token) {
        return Stream.concat(runs.stream().map(JobRun::token), running.stream().map(JobStart::token))
                .anyMatch(each -> each.value() == token);
    }

    /**
     * Returns a copy without old runs. The last success outlasts any number of failures, up to the maximum age, and a
     * recent death any number of runs.
     */
    public JobHistory trimmed(Duration maxAge) {
        List<JobRun> all = runs.stream()
                .filter(each -> each.timing().sinceEnd().compareTo(maxAge) <= 0)
                .toList();
        List<JobRun> kept = new ArrayList<>(all.subList(0, Math.min(MAX_RUNS, all.size())));
        all.stream()
                .filter(run -> run.ending() == JobRun.Ending.DIED)
                .findFirst()
                .filter(dead -> !kept.contains(dead) && dead.timing().age().compareTo(MEMORY_OF_DEATH) < 0)
                .ifPresent(dead -> kept.set(MAX_RUNS - 1, dead));
        if (kept.stream().noneMatch(JobRun::succeeded)) {
            all.stream().filter(JobRun::succeeded).findFirst().ifPresent(kept::add);
        }
        return new JobHistory(job, kept, running, schedule);
    }

    /**
     * Returns a copy in which each start has the liveness of its grant, and is dead if it has none. A client that keeps
     * a grant, or passes it between threads, gives its holds greater tokens than the backend shows.
     */
    public JobHistory checkedAgainst(LockStatus jobLock) {
        return withLiveness(start -> jobLock.info().holders().stream()
                .filter(holder -> holder.token().value() <= start.token().value()
                        && holder.holder().equals(start.holder()))
                .filter(holder -> !holder.grant().released())
                .map(jobLock::liveness)
                .findFirst()
                .orElse(Liveness.DEAD));
    }

    /** Returns a copy in which each start has the given liveness. */
    public JobHistory withLiveness(Function<JobStart, Liveness> liveness) {
        List<JobStart> checked = running.stream()
                .map(start -> start.withLiveness(liveness.apply(start)))
                .toList();
        return new JobHistory(job, runs, checked, schedule);
    }

    /** Returns a copy in which the dead starts are the latest runs. */
    public JobHistory withDeadRunsEnded() {
        List<JobRun> finished = new ArrayList<>(runs);
        List<JobStart> alive = new ArrayList<>();
        for (JobStart start : running) {
            if (start.liveness() == Liveness.DEAD) {
                finished.add(0, start.died());
            } else {
                alive.add(start);
            }
        }
        return new JobHistory(job, finished, alive, schedule);
    }

    /**
     * Returns the history in an attached value, or empty if it is something else. The ages of its runs are brought up
     * to date, by the hosts' wall clocks if the backend has none.
     */
    public static Optional<JobHistory> from(LockInfo.AttachedValue value, boolean backendHasClock) {
        return decode(value.text())
                .map(history -> history.withAges((startedAt, age) ->
                        backendHasClock ? age.plus(value.age()) : Duration.between(startedAt, Instant.now())));
    }

    private JobHistory withAges(BiFunction<Instant, Duration, Duration> age) {
        return new JobHistory(
                job,
                runs.stream()
                        .map(run -> run.withAge(
                                age.apply(run.timing().startedAt(), run.timing().age())))
                        .toList(),
                running.stream()
                        .map(start -> start.withAge(age.apply(start.startedAt(), start.age())))
                        .toList(),
                schedule);
    }

    /** Returns this history encoded as an attached value. */
    public String encode() {
        return JobHistoryCodec.encode(this);
    }

    /** Parses a history, skipping malformed lines; returns empty if the text is not a history. */
    public static Optional<JobHistory> decode(String text) {
        return JobHistoryCodec.decode(text);
    }
}
