package io.locker.jobs.history;

import io.locker.api.JobScheduleInfo.Pause;
import io.locker.api.LockException;
import io.locker.api.LockInfo;
import io.locker.api.LockInfo.AttachedValue;
import io.locker.api.LockName;
import io.locker.api.NotPermittedException;
import io.locker.jobs.history.ScheduleAnnouncer.Witness;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads and writes the {@link AnnouncedSchedule} of a job. All I/O throws a {@link LockException} if it fails. */
public final class ScheduleStore {
    private static final Logger LOG = System.getLogger("io.locker.jobs");

    private final JobClient client;
    private final LockName job;
    private final JobRecord record;
    private final JobHistoryStore history;

    /** Creates the access to a schedule. No I/O. */
    public ScheduleStore(JobClient client, LockName job, JobHistoryStore history) {
        this.client = client;
        this.job = job;
        this.history = history;
        record = new JobRecord(client, job, JobRecordKind.SCHEDULE);
    }

    /** Returns the record. A user whose rights name only the job's other locks runs the job without one. */
    Optional<AnnouncedSchedule> read() {
        try {
            return record.read().lock().value().flatMap(this::decode);
        } catch (NotPermittedException refused) {
            if (refused.isLoginRefused()) {
                throw refused;
            }
            return Optional.empty();
        }
    }

    private Optional<AnnouncedSchedule> decode(AttachedValue value) {
        return AnnouncedScheduleCodec.decode(value, client.backendHasClock());
    }

    TickEvidence evidence() {
        return evidence(List.of());
    }

    /** Reads the records that are not among the given ones. */
    private TickEvidence evidence(List<LockInfo> current) {
        Optional<LockInfo> started = find(JobRecordKind.TICKS, current);
        StartedTicks ticks = started.isPresent()
                ? JobReader.ticksIn(started)
                : new JobReader(client::statusOf, client.backendHasClock()).ticksOf(job);
        return new TickEvidence(
                find(JobRecordKind.RUNS, current).map(history::runsIn).orElseGet(history::readRuns), ticks);
    }

    private Optional<LockInfo> find(JobRecordKind kind, List<LockInfo> records) {
        LockName name = kind.lockOf(job);
        return records.stream().filter(lock -> lock.name().equals(name)).findFirst();
    }

    /** Reads the pause, with one request. */
    public Optional<Pause> pause() {
        return read().map(schedule -> schedule.pause);
    }

    /** Pauses the job, or resumes it if the pause is null, and returns whether that has changed anything. */
    public boolean setPause(@Nullable Pause pause) throws InterruptedException {
        return update(Witness.SILENT, (schedule, evidence) -> {
            if ((pause != null) == (schedule.pause != null)) {
                return false;
            }
            schedule.settle(evidence);
            schedule.setPause(pause);
            return true;
        });
    }

    /** Returns the last tick before a time, if it was announced and nothing explains why it has not started. */
    public Optional<Tick> unstartedAt(Instant time) {
        return read().flatMap(schedule -> {
            TickEvidence evidence = evidence();
            schedule.settle(evidence);
            return schedule.unstartedAt(time, evidence);
        });
    }

    /**
     * What the record expects at present.
     *
     * @param now the time on the record's clock
     * @param pending the announced ticks whose fate is open, the earliest first
     * @param interval the fixed rate or delay
     */
    public record Outlook(
            Instant now, List<Tick> pending, Optional<Duration> interval, boolean paused, JobHistory history) {}

    /** Returns empty if the job has no such record. */
    public Optional<Outlook> outlook() {
        return read().map(schedule -> {
            TickEvidence evidence = evidence();
            schedule.settle(evidence);
            return new Outlook(
                    schedule.now,
                    List.copyOf(schedule.pending),
                    Optional.ofNullable(schedule.interval).map(Timetable.Interval::length),
                    schedule.pause != null,
                    evidence.history());
        });
    }

    /** Notes a run that is not in the history and has no announced tick. It may be early by the given time. */
    public void noteUnrecordedRun(Duration skew) throws InterruptedException {
        update(Witness.SILENT, (schedule, evidence) -> {
            schedule.settle(evidence);
            Duration halfGap =
                    schedule.horizon == null ? skew : schedule.horizon.gap().dividedBy(2);
            schedule.ranUnrecorded(schedule.now.plus(Collections.min(List.of(skew, halfGap))));
            return schedule.isAnnounced();
        });
    }

    /** Applies a change under the record's lock, and writes the result if the change returns true. */
    boolean update(Witness witness, BiPredicate<AnnouncedSchedule, TickEvidence> change) throws InterruptedException {
        return warnOfMisses(record.change(countingMisses(change, this::evidence)), witness);
    }

    /**
     * Like {@link #update}, but cheaper if no other client writes at the same time. The change may run twice.
     *
     * @param current records of the job that the first attempt need not read
     */
    boolean updateAfterRun(Witness witness, List<LockInfo> current, BiPredicate<AnnouncedSchedule, TickEvidence> change)
            throws InterruptedException {
        AtomicReference<List<LockInfo>> known = new AtomicReference<>(current);
        Supplier<TickEvidence> reader = () -> evidence(known.getAndSet(List.of()));
        return warnOfMisses(record.readAndChange(countingMisses(change, reader)), witness);
    }

    /** How many ticks a write newly counts as missed, and the latest of them. */
    private record Missed(long count, List<Tick> latest) {
        String fields(Witness witness) {
            Optional<Instant> last = latest.stream().map(Tick::at).max(Comparator.naturalOrder());
            String causes = latest.stream()
                    .flatMap(tick -> witness.causeOfMiss(tick).stream())
                    .distinct()
                    .collect(Collectors.joining(", and "));
            return "count=" + count + last.map(tick -> " last=" + tick).orElse("")
                    + (causes.isEmpty() ? "" : " likelyCause=" + causes);
        }
    }

    /** The result is empty if there is no write. */
    private JobRecord.Change<Optional<Missed>> countingMisses(
            BiPredicate<AnnouncedSchedule, TickEvidence> change, Supplier<TickEvidence> reader) {
        return draft -> {
            AnnouncedSchedule schedule = draft.value()
                    .filter(value -> !value.text().isEmpty())
                    .map(value -> decode(value).orElseThrow(record::foreignValue))
                    .orElseGet(() -> new AnnouncedSchedule(job, Instant.now()));
            long readAt = client.time().nanos();
            TickEvidence evidence = reader.get();
            schedule.now = schedule.now.plus(client.since(readAt));
            long missedBefore = schedule.missedCount;
            List<Tick> listedBefore = schedule.missedTicks().toList();
            if (!change.test(schedule, evidence)) {
                return Optional.empty();
            }
            schedule.settle(evidence);
            draft.write(AnnouncedScheduleCodec.encode(schedule), schedule.retention());
            return Optional.of(new Missed(
                    schedule.missedCount - missedBefore,
                    schedule.missedTicks()
                            .filter(tick -> !listedBefore.contains(tick))
                            .toList()));
        };
    }

    private boolean warnOfMisses(Optional<Missed> missed, Witness witness) {
        missed.filter(ticks -> ticks.count > 0)
                .ifPresent(ticks -> LOG.log(
                        Level.WARNING,
                        "The job has missed ticks; locker jobs lists them. name=" + job + " " + ticks.fields(witness)));
        return missed.isPresent();
    }
}
