package io.locker.jobs;

import io.locker.api.Hold;
import io.locker.api.LockInfo.AttachedValue;
import io.locker.api.LockName;
import io.locker.internal.failure.LogThrottle;
import io.locker.spi.TimeSource;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Lets one tick of a schedule start at most once. Not thread-safe. */
public final class TickCondition implements RunCondition {
    private static final Logger LOG = System.getLogger("io.locker.jobs");
    private static final long SUSPICIOUS_LAG_MILLIS = 60_000;

    private final JobRecord record;
    private final long tick;
    private final long next;
    private final LockName job;
    private final LogThrottle warnings;
    private final TimeSource time;
    private boolean open;

    TickCondition(JobClient client, LockName job, Instant tick, Instant next, LogThrottle warnings) {
        this.warnings = warnings;
        time = client.time();
        this.job = job;
        record = new JobRecord(client, job, JobRecordKind.TICKS);
        this.tick = tick.toEpochMilli();
        this.next = next.toEpochMilli();
    }

    @Override
    public boolean isDue() {
        Optional<Long> startedUntil = decode(record.inspect().value()).endOfRangeWith(tick);
        startedUntil
                .filter(last -> last - tick > SUSPICIOUS_LAG_MILLIS && warnings.tryAcquire(time.nanos()))
                .ifPresent(this::warnOfClocks);
        open = startedUntil.isEmpty();
        return open;
    }

    /** The record cannot show whose clock is right, and repeating the ticks would be the greater harm. */
    private void warnOfClocks(long last) {
        LOG.log(
                Level.WARNING,
                "The tick is skipped, and much later ones have already started. Unless this call is late, correct"
                        + " the clocks, and run locker jobs --forget if one was ahead. name=" + job + " tick="
                        + Instant.ofEpochMilli(tick) + " startedUntil=" + Instant.ofEpochMilli(last));
    }

    /** Returns whether the tick was due at the last check, and no claim has followed because the lock was held. */
    public boolean wasLeftOpen() {
        return open;
    }

    @Override
    public boolean claim() throws InterruptedException {
        open = false;
        try (Hold hold = record.acquire()) {
            StartedTicks started = decode(hold.attached());
            if (started.contains(tick)) {
                return false;
            }
            started.add(tick, next);
            record.write(hold, started.encode(), JobRecord.retention(Duration.ofMillis(next - tick)));
            return true;
        }
    }

    private StartedTicks decode(Optional<AttachedValue> stored) {
        return stored.filter(value -> !value.text().isEmpty())
                .map(value -> StartedTicks.decode(value.text()).orElseThrow(record::foreignValue))
                .orElseGet(StartedTicks::new);
    }
}
