package io.locker.jobs.history;

import io.locker.api.Liveness;
import io.locker.api.LockInfo;
import io.locker.api.LockName;
import io.locker.api.LockStatus;
import io.locker.api.NotPermittedException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Reads job histories, and finds the runs that have died.
 *
 * <p>A run records its start after its grant, and its end before its release. So a run has died if its start is
 * recorded both before and after a read that finds the job's lock without it. Two reads alone would also accuse a run
 * that started or ended between them.
 */
public final class JobReader {
    private final Function<List<LockName>, List<LockStatus>> statusOf;
    private final boolean backendHasClock;

    /**
     * Creates a reader.
     *
     * @param statusOf reads locks, like {@link JobClient#statusOf}; its exceptions reach the caller
     * @param backendHasClock whether the ages of values are known; if not, they come from the hosts' wall clocks
     */
    public JobReader(Function<List<LockName>, List<LockStatus>> statusOf, boolean backendHasClock) {
        this.statusOf = statusOf;
        this.backendHasClock = backendHasClock;
    }

    /**
     * Returns the jobs among locks that were just read, each under the name of the lock that stores its history or, if
     * it has none, its schedule. Reads their other records unless those are among the locks.
     */
    public Map<LockName, JobHistory> jobsIn(List<LockInfo> locks) {
        Map<LockName, JobHistory> jobs = historiesIn(locks);
        List<LockName> announced = locks.stream()
                .flatMap(lock -> scheduleIn(lock).stream())
                .filter(schedule -> schedule.isAnnounced() || schedule.pause != null || schedule.missedCount > 0)
                .map(schedule -> schedule.job)
                .toList();
        Map<LockName, LockInfo> records = new HashMap<>();
        locks.forEach(lock -> records.put(lock.name(), lock));
        readMissing(announced.stream().map(JobHistory::lockOf), records);
        for (LockName job : announced) {
            if (Optional.ofNullable(records.get(JobHistory.lockOf(job)))
                    .flatMap(this::storedIn)
                    .isEmpty()) {
                jobs.put(JobRecordKind.SCHEDULE.lockOf(job), new JobHistory(job, List.of()));
            }
        }
        readMissing(jobs.values().stream().flatMap(JobReader::scheduleLocksOf), records);
        jobs.replaceAll((name, history) -> withScheduleAmong(records, history));
        return jobs;
    }

    JobHistory withSchedule(JobHistory history) {
        Map<LockName, LockInfo> records = new HashMap<>();
        readMissing(scheduleLocksOf(history), records);
        return withScheduleAmong(records, history);
    }

    private static Stream<LockName> scheduleLocksOf(JobHistory history) {
        return Stream.of(JobRecordKind.SCHEDULE, JobRecordKind.TICKS).map(kind -> kind.lockOf(history.job()));
    }

    private void readMissing(Stream<LockName> names, Map<LockName, LockInfo> records) {
        read(names.filter(name -> !records.containsKey(name)).toList())
                .forEach(lock -> records.put(lock.info().name(), lock.info()));
    }

    private JobHistory withScheduleAmong(Map<LockName, LockInfo> records, JobHistory history) {
        StartedTicks ticks = ticksIn(Optional.ofNullable(records.get(JobRecordKind.TICKS.lockOf(history.job()))));
        return Optional.ofNullable(records.get(JobRecordKind.SCHEDULE.lockOf(history.job())))
                .flatMap(this::scheduleIn)
                .map(schedule -> history.withStatus(schedule.status(new TickEvidence(history, ticks))))
                .orElse(history);
    }

    private Optional<AnnouncedSchedule> scheduleIn(LockInfo lock) {
        return lock.value()
                .filter(value -> JobRecordKind.SCHEDULE.isStoredIn(lock))
                .flatMap(value -> AnnouncedScheduleCodec.decode(value, backendHasClock))
                .filter(schedule -> JobRecordKind.SCHEDULE.lockOf(schedule.job).equals(lock.name()));
    }

    StartedTicks ticksOf(LockName job) {
        return ticksIn(read(List.of(JobRecordKind.TICKS.lockOf(job))).stream()
                .findFirst()
                .map(LockStatus::info));
    }

    static StartedTicks ticksIn(Optional<LockInfo> lock) {
        return lock.flatMap(LockInfo::value)
                .flatMap(value -> StartedTicks.decode(value.text()))
                .orElseGet(StartedTicks::new);
    }

    /**
     * Returns the histories among locks that were just read, by the names of those locks. Reads the backend once more
     * if a job has an unfinished run, and twice if such a run has lost its lock.
     */
    Map<LockName, JobHistory> historiesIn(List<LockInfo> locks) {
        Map<LockName, JobHistory> histories = new HashMap<>();
        locks.forEach(lock -> storedIn(lock).ifPresent(history -> histories.put(lock.name(), history)));
        Map<LockName, JobHistory> suspects = new HashMap<>();
        for (LockStatus job : read(histories.values().stream()
                .filter(history -> !history.running().isEmpty())
                .map(JobHistory::job)
                .toList())) {
            LockName name = JobHistory.lockOf(job.info().name());
            JobHistory checked = histories.computeIfPresent(name, (same, history) -> history.checkedAgainst(job));
            if (checked != null && checked.running().stream().anyMatch(start -> start.liveness() == Liveness.DEAD)) {
                suspects.put(name, checked);
            }
        }
        for (LockStatus again : read(List.copyOf(suspects.keySet()))) {
            LockName name = again.info().name();
            List<JobStart> checked = Optional.ofNullable(suspects.get(name))
                    .map(JobHistory::running)
                    .orElse(List.of());
            storedIn(again.info())
                    .map(history -> history.withLiveness(start -> livenessAmong(checked, start)))
                    .ifPresentOrElse(
                            history -> histories.put(name, history.withDeadRunsEnded()), () -> histories.remove(name));
        }
        return histories;
    }

    /** A start that is new since the check is only moments old. */
    private static Liveness livenessAmong(List<JobStart> checked, JobStart start) {
        return checked.stream()
                .filter(each ->
                        each.holder().equals(start.holder()) && each.token().equals(start.token()))
                .map(JobStart::liveness)
                .findFirst()
                .orElse(Liveness.ALIVE);
    }

    /** A user of the lock server may have the right to inspect a history, but not its job. */
    private List<LockStatus> read(List<LockName> names) {
        try {
            return names.isEmpty() ? List.of() : statusOf.apply(names);
        } catch (NotPermittedException refused) {
            return names.size() == 1
                    ? List.of()
                    : names.stream()
                            .flatMap(name -> read(List.of(name)).stream())
                            .toList();
        }
    }

    private Optional<JobHistory> storedIn(LockInfo lock) {
        return lock.value()
                .filter(value -> JobRecordKind.RUNS.isStoredIn(lock))
                .flatMap(value -> JobHistory.from(value, backendHasClock))
                .filter(history -> JobHistory.lockOf(history.job()).equals(lock.name()));
    }
}
