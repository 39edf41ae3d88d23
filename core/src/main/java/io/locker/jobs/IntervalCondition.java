package io.locker.jobs;

import io.locker.api.LockInfo.AttachedValue;
import io.locker.api.LockName;
import io.locker.internal.store.ValueSwap.Reading;
import io.locker.jobs.history.JobClient;
import io.locker.jobs.history.JobRecord;
import io.locker.jobs.history.JobRecordKind;
import io.locker.jobs.history.RecordDraft;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Lets all processes together keep a fixed rate or delay. A process uses one instance for all calls of its scheduler.
 *
 * <p>The process that ran last follows its own scheduler, so neither jitter nor a coarse clock costs a run. Any other
 * process runs only if the record is a whole interval old. The record is {@code locker interval/1 TOKEN TIME}; the
 * token makes it unique, and the writer's wall clock gives its age on a backend without a clock. A record is at least
 * as old as this process has seen it, so a wrong clock cannot suppress the job for longer than an interval.
 *
 * <p>One tolerance for all instances would not work: a small one would lose runs to the scheduler's jitter, and a large
 * one would let many instances shorten the interval.
 */
public final class IntervalCondition implements RunCondition {
    private static final String HEADER = JobRecordKind.INTERVAL.header();
    private static final Pattern FORMAT = Pattern.compile(HEADER + "\\d+ (-?\\d{1,18})");

    private final JobClient client;
    private final JobRecord record;
    private final Duration interval;
    private final boolean countsFromEnd;
    private volatile String written = "";
    private volatile long writtenNanos;
    private volatile Seen seen = new Seen("", 0, false);
    private volatile Duration untilDue = Duration.ZERO;

    /** The records of claims whose work has not begun. */
    private final Set<String> abandoned = ConcurrentHashMap.newKeySet();

    private volatile boolean claiming;

    /** The record as a check has found it due, until a claim builds on it. */
    private final AtomicReference<@Nullable Reading> checked = new AtomicReference<>();

    private record Seen(String text, long since, boolean own) {}

    IntervalCondition(JobClient client, LockName job, Duration interval, boolean countsFromEnd) {
        this.client = client;
        this.interval = interval;
        this.countsFromEnd = countsFromEnd;
        record = new JobRecord(client, job, JobRecordKind.INTERVAL);
    }

    /** Returns how early the last check came, or zero if the run was due. */
    public Duration untilDue() {
        return untilDue;
    }

    @Override
    public boolean isDue() {
        Reading reading = record.read();
        boolean due = check(reading.lock().value());
        checked.set(due ? reading : null);
        return due;
    }

    @Override
    public boolean claim() throws InterruptedException {
        Reading reading = checked.getAndSet(null);
        boolean claimed = reading == null ? record.change(this::claimIn) : record.changeAfter(reading, this::claimIn);
        if (claimed) {
            seen = new Seen(written, writtenNanos, true);
        }
        return claimed;
    }

    private boolean claimIn(RecordDraft draft) {
        boolean due = check(draft.value());
        if (due) {
            claiming = true;
            write(draft);
        }
        return due;
    }

    @Override
    public void abandon() {
        if (claiming) {
            claiming = false;
            abandoned.add(written);
        }
    }

    /** Slow writes before the work must not count towards the interval. */
    @Override
    public void workBegins() {
        claiming = false;
        abandoned.clear();
        seen = new Seen(written, client.time().nanos(), true);
    }

    @Override
    public void runEnded() throws InterruptedException {
        if (countsFromEnd) {
            record.readAndChange(draft -> {
                write(draft);
                return true;
            });
            seen = new Seen(written, writtenNanos, true);
        }
    }

    private void write(RecordDraft draft) {
        String text = HEADER + draft.token() + " " + Instant.now().toEpochMilli();
        writtenNanos = client.time().nanos();
        written = text;
        draft.write(text, JobRecord.retention(interval));
    }

    private boolean check(Optional<AttachedValue> stored) {
        Duration left = stored.filter(value -> !value.text().isEmpty() && !abandoned.contains(value.text()))
                .map(this::remaining)
                .orElse(Duration.ZERO);
        untilDue = left;
        return left.isZero();
    }

    /** Returns the writer's wall clock in a record, or empty if the text is not such a record. */
    public static Optional<Instant> writtenAt(String text) {
        Matcher fields = FORMAT.matcher(text);
        return fields.matches() ? Optional.of(Instant.ofEpochMilli(Long.parseLong(fields.group(1)))) : Optional.empty();
    }

    private Duration remaining(AttachedValue value) {
        Instant writtenAt = writtenAt(value.text()).orElseThrow(record::foreignValue);
        Seen last = seen;
        if (!last.text.equals(value.text())) {
            last = new Seen(value.text(), client.time().nanos(), false);
            seen = last;
        }
        Duration recorded = client.backendHasClock() ? value.age() : Duration.between(writtenAt, Instant.now());
        Duration seenFor = client.since(last.since);
        Duration age = last.own ? seenFor : Collections.max(List.of(recorded, seenFor));
        // A scheduler that was held up makes its missed calls in a burst, of which only the first is to run.
        Duration required = last.own ? interval.dividedBy(2) : interval;
        return age.compareTo(required) >= 0 ? Duration.ZERO : interval.minus(age);
    }
}
