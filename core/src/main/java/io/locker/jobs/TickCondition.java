package io.locker.jobs;

import io.locker.api.FencingToken;
import io.locker.api.LockInfo;
import io.locker.api.LockInfo.AttachedValue;
import io.locker.api.LockName;
import io.locker.internal.concurrent.Throttle;
import io.locker.internal.store.ValueSwap.Reading;
import io.locker.jobs.history.JobBacklog;
import io.locker.jobs.history.JobClient;
import io.locker.jobs.history.JobRecord;
import io.locker.jobs.history.JobRecordKind;
import io.locker.jobs.history.RecordDraft;
import io.locker.jobs.history.StartedTicks;
import io.locker.jobs.history.StartedTicks.Claim;
import io.locker.spi.TimeSource;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Lets one tick of a schedule start at most once. Not thread-safe.
 *
 * <p>Only the client that wrote a claim can know that its work never began. So only that client withdraws a claim.
 */
public final class TickCondition implements RunCondition {
    private static final Logger LOG = System.getLogger("io.locker.jobs");
    private static final long SUSPICIOUS_LAG_MILLIS = 60_000;

    /** A versioned store keeps the key of a free lock for at least this long. */
    private static final Duration RECENT = Duration.ofSeconds(10);

    private final JobRecord record;
    private final long tick;
    private final long next;
    private final LockName job;
    private final Throttle warnings;
    private final TimeSource time;
    private final JobBacklog backlog;
    private final boolean hasClock;
    private Supplier<Instant> clock = Instant::now;
    private Optional<Claim> own = Optional.empty();
    private boolean written;

    /** The record as the last check has read it, until a claim builds on it. */
    private Optional<Reading> checked = Optional.empty();

    private Optional<Claim> latestSeen = Optional.empty();

    TickCondition(JobClient client, LockName job, Instant tick, Instant next, Throttle warnings) {
        this.warnings = warnings;
        time = client.time();
        backlog = client.backlog();
        hasClock = client.backendHasClock();
        this.job = job;
        record = new JobRecord(client, job, JobRecordKind.TICKS);
        this.tick = tick.toEpochMilli();
        this.next = next.toEpochMilli();
    }

    /** Judges the started ticks by a scheduler's clock instead of the system's, and returns this condition. */
    public TickCondition onClock(Supplier<Instant> schedulersClock) {
        clock = schedulersClock;
        return this;
    }

    @Override
    public boolean isDue() {
        Reading reading = record.read();
        checked = Optional.of(reading);
        Optional<Long> startedUntil = check(reading.lock().value()).endOfRangeWith(tick);
        startedUntil
                .filter(last -> last - Math.max(tick, clock.get().toEpochMilli()) > SUSPICIOUS_LAG_MILLIS
                        && warnings.tryAcquire(time.nanos()))
                .ifPresent(this::warnOfClocks);
        return startedUntil.isEmpty();
    }

    /** The record cannot show whose clock is right, and repeating the ticks would be the greater harm. */
    private void warnOfClocks(long last) {
        LOG.log(
                Level.WARNING,
                "The tick is skipped, and ticks have started that lie in the future of this clock. Correct the clocks;"
                        + " if one was ahead, the job rests until that time, or until locker jobs --forget deletes"
                        + " its records and its history. name=" + job + " tick="
                        + Instant.ofEpochMilli(tick) + " startedUntil=" + Instant.ofEpochMilli(last));
    }

    public Instant tick() {
        return Instant.ofEpochMilli(tick);
    }

    /** Returns the claim that the last check has found for this tick, if the record names it. */
    public Optional<Claim> rivalClaim() {
        return latestSeen.filter(claim -> claim.tick() == tick);
    }

    /** Returns the claim of another tick that the record named before this one. */
    public Optional<Claim> replacedClaim() {
        return latestSeen.filter(claim -> claim.tick() != tick);
    }

    @Override
    public boolean followsRivalClosely() {
        Optional<Duration> age =
                checked.flatMap(reading -> reading.lock().value()).map(AttachedValue::age);
        return hasClock
                && age.filter(since -> since.compareTo(RECENT) < 0).isPresent()
                && latestSeen
                        .filter(claim -> claim.token() > 0)
                        .filter(claim -> !backlog.hasOutlived(job, new FencingToken(claim.token())))
                        .isPresent();
    }

    @Override
    public void lockAcquired(FencingToken token) {
        own = Optional.of(new Claim(tick, token.value()));
        written = false;
    }

    @Override
    public boolean claim() throws InterruptedException {
        Optional<Reading> reading = checked;
        checked = Optional.empty();
        return reading.isPresent() ? record.changeAfter(reading.get(), this::claimIn) : record.change(this::claimIn);
    }

    private boolean claimIn(RecordDraft draft) {
        StartedTicks started = check(draft.value());
        if (started.contains(tick)) {
            return false;
        }
        started.add(tick, next);
        own.ifPresent(started::setLatestClaim);
        written = true;
        write(draft, started);
        return true;
    }

    @Override
    public Optional<LockInfo> ticksJustWritten() {
        return record.justSeen();
    }

    @Override
    public void abandon() {
        if (written && own.isPresent()) {
            backlog.abandon(job, own.get());
            backlog.owe(job, this::withdraw);
        }
    }

    /** Frees the tick for other clients. The lock also stops a claim that is still on its way. Thread-safe. */
    private void withdraw() throws InterruptedException {
        record.update(draft -> {
            StartedTicks started = decode(draft.value());
            if (removeAbandoned(started)) {
                write(draft, started);
            }
        });
    }

    private boolean removeAbandoned(StartedTicks started) {
        Optional<Claim> abandoned = started.latestClaim().filter(claim -> backlog.isAbandoned(job, claim));
        abandoned.ifPresent(claim -> started.remove(claim.tick()));
        return abandoned.isPresent();
    }

    private void write(RecordDraft draft, StartedTicks started) {
        if (started.isEmpty()) {
            draft.delete();
        } else {
            draft.write(started.encode(), JobRecord.retention(Duration.ofMillis(next - tick)));
        }
    }

    private StartedTicks check(Optional<AttachedValue> stored) {
        StartedTicks started = decode(stored);
        removeAbandoned(started);
        latestSeen = started.latestClaim();
        return started;
    }

    private StartedTicks decode(Optional<AttachedValue> stored) {
        return stored.filter(value -> !value.text().isEmpty())
                .map(value -> StartedTicks.decode(value.text()).orElseThrow(record::foreignValue))
                .orElseGet(StartedTicks::new);
    }
}
