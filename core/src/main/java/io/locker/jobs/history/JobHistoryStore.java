package io.locker.jobs.history;

import io.locker.api.FencingToken;
import io.locker.api.JobState;
import io.locker.api.Liveness;
import io.locker.api.LockException;
import io.locker.api.LockInfo;
import io.locker.api.LockInfo.AttachedValue;
import io.locker.api.LockName;
import io.locker.api.NotPermittedException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reads and writes the history of a job. Ages come from the backend's clock, or from the hosts' wall clocks if it has
 * none. All methods throw a {@link LockException} if the backend fails or refuses.
 */
public final class JobHistoryStore {
    private final JobClient client;
    private final LockName job;
    private final JobRecord record;

    /** Creates the access to a history. No I/O. */
    public JobHistoryStore(JobClient client, LockName job) {
        this.client = client;
        this.job = job;
        record = new JobRecord(client, job, JobRecordKind.RUNS);
    }

    JobRecord record() {
        return record;
    }

    /** Returns the history with the status of the schedule. It has no runs if none is recorded. */
    public JobHistory read() {
        return new JobReader(client::statusOf, client.backendHasClock()).withSchedule(readRuns());
    }

    /** Returns the history without the status of the schedule. */
    public JobHistory readRuns() {
        return runsIn(record.inspect());
    }

    /** Returns the history in a record that was just read. */
    JobHistory runsIn(LockInfo stored) {
        return new JobReader(client::statusOf, client.backendHasClock())
                .historiesIn(List.of(stored))
                .getOrDefault(JobHistory.lockOf(job), new JobHistory(job, List.of()));
    }

    /**
     * Records the start of a run, and returns the preceding one. The caller must hold the job's lock.
     *
     * @param start the start, with its age at the time of this call
     * @param schedule the job's schedule, or empty to keep the recorded one
     */
    Optional<JobRun> addStart(JobStart start, Optional<JobSchedule> schedule) throws InterruptedException {
        long calledAt = client.time().nanos();
        return record.readAndChange(draft -> {
            JobHistory history = withDeadRunsEnded(scheduled(current(draft), schedule));
            write(draft, history.with(start.withAge(start.age().plus(client.since(calledAt)))));
            return history.runs().stream().findFirst();
        });
    }

    /**
     * Records the end of a run. If the start is recorded, the caller should still hold the job's lock, because readers
     * regard a start without a grant as dead.
     *
     * @param run creates the run, with its age at the time of this call; a run without a grant uses the given token
     * @param schedule the job's schedule, or empty to keep the recorded one
     */
    void addEnd(Function<FencingToken, JobRun> run, Optional<JobSchedule> schedule) throws InterruptedException {
        long calledAt = client.time().nanos();
        record.readAndChange(draft -> {
            JobHistory history = scheduled(current(draft), schedule);
            JobRun ended = run.apply(draft.token());
            if (history.running().stream().anyMatch(start -> !start.holder().equals(ended.holder()))) {
                history = withDeadRunsEnded(history);
            }
            JobRun aged = ended.withAge(ended.timing().age().plus(client.since(calledAt)));
            write(draft, history.with(aged, retention(history)));
            return true;
        });
    }

    /** Records the schedule of a job that has runs, unless it is recorded already. */
    public void updateSchedule(JobSchedule schedule) throws InterruptedException {
        if (decode(record.inspect().value())
                .filter(history -> !history.schedule().equals(Optional.of(schedule)))
                .isPresent()) {
            record.update(draft -> write(draft, current(draft).with(schedule)));
        }
    }

    /** Removes this client's run with the given token, even if another client has recorded it as dead. */
    void remove(FencingToken token) throws InterruptedException {
        record.update(draft -> {
            JobHistory rest = current(draft).without(client.holder(), token);
            if (rest.state() == JobState.UNKNOWN) {
                draft.delete();
            } else {
                write(draft, rest);
            }
        });
    }

    private static JobHistory scheduled(JobHistory history, Optional<JobSchedule> schedule) {
        return schedule.map(history::with).orElse(history);
    }

    /**
     * No run can record its end between the read and the write of a change, so one read of the job's lock decides. A
     * user who may not inspect that lock regards all runs as dead; a live one corrects this when it ends.
     */
    private JobHistory withDeadRunsEnded(JobHistory history) {
        if (history.running().isEmpty()) {
            return history;
        }
        try {
            return history.checkedAgainst(
                            client.statusOf(List.of(history.job())).getFirst())
                    .withDeadRunsEnded();
        } catch (NotPermittedException refused) {
            return history.withLiveness(start -> Liveness.DEAD).withDeadRunsEnded();
        }
    }

    private void write(RecordDraft draft, JobHistory history) {
        Duration retention = retention(history);
        draft.write(history.trimmed(retention).encode(), retention);
    }

    /** An overdue job stays visible for the minimum retention. */
    private static Duration retention(JobHistory history) {
        Duration due = history.schedule()
                .map(schedule -> Collections.max(List.of(schedule.period(), schedule.overdueAfter())))
                .orElse(Duration.ZERO);
        return JobRecord.retention(due);
    }

    /** Deletes the history, and returns whether it had runs. */
    public boolean delete() throws InterruptedException {
        return record.change(draft -> {
            boolean existed = current(draft).state() != JobState.UNKNOWN;
            draft.delete();
            return existed;
        });
    }

    private JobHistory current(RecordDraft draft) {
        Optional<AttachedValue> value =
                draft.value().filter(attached -> !attached.text().isEmpty());
        return value.isEmpty() ? new JobHistory(job, List.of()) : decode(value).orElseThrow(record::foreignValue);
    }

    private Optional<JobHistory> decode(Optional<AttachedValue> stored) {
        return stored.flatMap(value -> JobHistory.from(value, client.backendHasClock()));
    }
}
