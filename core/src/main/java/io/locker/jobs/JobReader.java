package io.locker.jobs;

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
     * Returns the histories among locks that were just read. Reads the backend once more if a job has an unfinished
     * run, and twice if such a run has lost its lock.
     *
     * @param locks any locks
     * @return the histories by the names of the locks that store them
     */
    public Map<LockName, JobHistory> historiesIn(List<LockInfo> locks) {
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
