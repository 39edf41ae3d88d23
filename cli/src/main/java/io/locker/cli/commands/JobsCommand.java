package io.locker.cli.commands;

import io.locker.Locker;
import io.locker.api.JobState;
import io.locker.api.Liveness;
import io.locker.api.LockName;
import io.locker.api.LockStatus;
import io.locker.api.NotPermittedException;
import io.locker.cli.support.CliLockerFactory;
import io.locker.cli.support.CommandException;
import io.locker.cli.support.Durations;
import io.locker.cli.support.ExitCode;
import io.locker.cli.support.Terminal;
import io.locker.jobs.LockJob;
import io.locker.jobs.history.JobHistory;
import io.locker.jobs.history.JobReader;
import io.locker.spi.Capability;
import io.locker.ui.model.JobStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code locker jobs}: lists the recorded runs of jobs, pauses jobs, and checks for monitoring that they have
 * succeeded.
 *
 * <p>{@code --check} and {@code --succeeded-within} also exit with 1 if there is no job at all, so that a wrong address
 * does not pass. They ignore a job whose first run is not yet due, unless that job is named. After {@code --forget}, a
 * job with {@code --once-per} is still skipped until the period since its last success is over.
 */
@Command(
        name = "jobs",
        description = "Shows the state and the runs of the jobs that locker run and Java programs have recorded.",
        sortOptions = false)
final class JobsCommand implements Callable<Integer> {
    @Mixin
    CommonOptions where = new CommonOptions();

    @Option(names = "--json", description = "Print JSON.")
    boolean json;

    @Option(names = "--check", description = "Exit with status 1 if a job has failed, has died or is overdue.")
    boolean check;

    @Option(
            names = "--succeeded-within",
            paramLabel = "TIME",
            description = "Exit with status 1 unless each job has succeeded within this time.")
    @Nullable
    String succeededWithin;

    @Option(names = "--forget", description = "Delete the runs, ticks and pause of the named jobs.")
    boolean forget;

    @Option(
            names = "--pause",
            description =
                    "Skip the scheduled runs of the named jobs on all machines. The pause does not apply to locker run"
                            + " without --once-per.")
    boolean pause;

    @Option(names = "--resume", description = "End the pause of the named jobs.")
    boolean resume;

    @Parameters(paramLabel = "NAME", description = "The jobs whose runs to list. Default: one line for every job.")
    List<String> names = new ArrayList<>();

    @Override
    public Integer call() throws InterruptedException {
        List<LockName> jobs =
                names.stream().map(LockNames::checked).map(LockName::new).toList();
        if (pause || resume) {
            return steer(jobs);
        }
        if (forget) {
            forget(jobs);
            return ExitCode.OK;
        }
        Duration limit =
                succeededWithin == null ? null : Durations.parsePositive("--succeeded-within", succeededWithin);
        List<JobStatus> found = read(jobs);
        print(found, jobs.isEmpty() || check || limit != null);
        // A program that reads JSON may get both streams as one.
        boolean isForPeople = !json || Terminal.isTerminal();
        if (isForPeople && !jobs.isEmpty() && found.stream().allMatch(job -> hasNoRecords(job.history()))) {
            where.reportNone("runs or schedules of the named jobs");
        }
        if (check || limit != null) {
            // A job that only waits for its first tick fails no check, unless it is named.
            return check(
                    found.stream()
                            .filter(job -> !jobs.isEmpty() || job.history().state() != JobState.UNKNOWN)
                            .toList(),
                    limit);
        }
        if (isForPeople && found.isEmpty()) {
            where.reportNone("recorded jobs");
        }
        return ExitCode.OK;
    }

    private static boolean hasNoRecords(JobHistory job) {
        return job.state() == JobState.UNKNOWN && !job.status().setsDeadline();
    }

    /** A check stays until it knows whether each running job is alive. */
    private List<JobStatus> read(List<LockName> jobs) throws InterruptedException {
        if (where.reportMissingStore()) {
            return jobs.stream()
                    .map(job -> JobStatus.of(new JobHistory(job, List.of()), Optional.empty()))
                    .toList();
        }
        try (Locker locker = where.open()) {
            List<JobHistory> histories = read(locker, jobs);
            List<LockName> doubtful = histories.stream()
                    .filter(job -> job.running().stream().anyMatch(start -> start.liveness() == Liveness.UNKNOWN))
                    .map(JobHistory::job)
                    .toList();
            if (!check || doubtful.isEmpty()) {
                return withLocks(locker, histories);
            }
            try {
                boolean _ = locker.expireDeadSessions(doubtful);
            } catch (NotPermittedException refused) {
                // A user may have the right to inspect a history, but not its job.
                return withLocks(locker, histories);
            }
            return withLocks(locker, read(locker, jobs));
        }
    }

    /** Only its lock shows a run that records nothing. A name without any record is not a job, even if it is held. */
    private static List<JobStatus> withLocks(Locker locker, List<JobHistory> histories) {
        List<LockName> resting = histories.stream()
                .filter(job -> job.running().isEmpty())
                .filter(job -> !hasNoRecords(job) || job.status().info().pause().isPresent())
                .map(JobHistory::job)
                .toList();
        Map<LockName, LockStatus> locks = new HashMap<>();
        permittedStatusOf(locker, resting).forEach(lock -> locks.put(lock.info().name(), lock));
        return histories.stream()
                .map(job -> JobStatus.of(job, Optional.ofNullable(locks.get(job.job()))))
                .toList();
    }

    private static List<LockStatus> permittedStatusOf(Locker locker, List<LockName> names) {
        try {
            return locker.statusOf(names);
        } catch (NotPermittedException refused) {
            return names.size() < 2
                    ? List.of()
                    : names.stream()
                            .flatMap(name -> permittedStatusOf(locker, List.of(name)).stream())
                            .toList();
        }
    }

    private static List<JobHistory> read(Locker locker, List<LockName> jobs) {
        if (!jobs.isEmpty()) {
            return jobs.stream()
                    .map(job -> LockJob.of(locker.job(job.value())).history().read())
                    .toList();
        }
        List<LockName> candidates = new ArrayList<>();
        LockNames.each(locker, "", name -> {
            if (JobHistory.mayBeStoredIn(name)) {
                candidates.add(new LockName(name));
            }
        });
        JobReader reader = new JobReader(locker::statusOf, locker.capabilities().has(Capability.STORE_TIME));
        return reader.jobsIn(locker.inspectAll(candidates)).values().stream()
                .sorted(Comparator.comparing(JobHistory::job))
                .toList();
    }

    private void print(List<JobStatus> jobs, boolean brief) {
        if (json) {
            String all = jobs.stream().map(JobOutput::json).collect(Collectors.joining(",\n", "[\n", "\n]"));
            Terminal.out().println(jobs.isEmpty() ? "[]" : all);
        } else {
            jobs.forEach(job -> Terminal.out().println(brief ? JobOutput.line(job) : JobOutput.page(job)));
        }
    }

    /** An empty list fails the check: monitoring must not pass because it uses the wrong address. */
    private int check(List<JobStatus> jobs, @Nullable Duration limit) {
        if (jobs.isEmpty()) {
            where.reportNone("recorded jobs");
            return ExitCode.UNEXPECTED;
        }
        List<String> complaints = new ArrayList<>();
        for (JobStatus job : jobs) {
            LockName name = job.history().job();
            if (check && job.state().needsAttention()) {
                complaints.add("The job needs attention. name=" + name + " state="
                        + job.state().label());
            }
            if (limit != null && !job.history().hasSucceededWithin(limit)) {
                complaints.add("The job has no recorded success within this time. name=" + name + " --succeeded-within="
                        + succeededWithin);
            }
        }
        complaints.forEach(Terminal::say);
        return complaints.isEmpty() ? ExitCode.OK : ExitCode.UNEXPECTED;
    }

    private int steer(List<LockName> jobs) throws InterruptedException {
        if (jobs.isEmpty() || (pause && resume) || forget || json || check || succeededWithin != null) {
            throw CommandException.usage("--pause and --resume require a job name, and take no option but --at.");
        }
        try (Locker locker = where.open()) {
            for (LockName name : jobs) {
                LockJob job = LockJob.of(locker.job(name.value()));
                if (pause) {
                    pause(job);
                } else {
                    Terminal.say((job.resume() ? "The job was resumed." : "The job is not paused.") + " name=" + name);
                }
            }
        }
        return ExitCode.OK;
    }

    private static void pause(LockJob job) throws InterruptedException {
        JobHistory before = job.history().read();
        boolean paused = job.pauseAs(System.getProperty("user.name") + "@" + CliLockerFactory.holder());
        Terminal.say((paused ? "The job is paused." : "The job was already paused.")
                + " A run in progress goes on. name="
                + job.name());
        Terminal.say("The pause does not apply to locker run without --once-per, even under cron. name=" + job.name());
        if (hasNoRecords(before)) {
            Terminal.say("The job has no recorded runs and no schedule; check its name. If that is mistyped, remove the"
                    + " job with locker jobs --forget NAME. name=" + job.name());
        }
    }

    private void forget(List<LockName> jobs) throws InterruptedException {
        if (jobs.isEmpty() || json || check || succeededWithin != null) {
            throw CommandException.usage(
                    "--forget requires a job name, and cannot be combined with --json, --check or --succeeded-within.");
        }
        if (where.reportMissingStore()) {
            return;
        }
        try (Locker locker = where.open()) {
            for (LockName job : jobs) {
                LockJob retired = LockJob.of(locker.job(job.value()));
                boolean wasPaused = retired.currentPause().isPresent();
                boolean existed = retired.forget();
                Terminal.say((existed ? "The job's history was deleted." : "The job has no recorded runs.") + " name="
                        + job);
                if (wasPaused) {
                    Terminal.say("The job is no longer paused, and runs wherever it is still scheduled. name=" + job);
                }
            }
        }
    }
}
