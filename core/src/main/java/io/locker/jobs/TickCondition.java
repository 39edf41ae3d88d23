package io.locker.jobs;

import io.locker.api.Hold;
import io.locker.api.LockInfo.AttachedValue;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Lets one tick of a schedule start at most once. */
final class TickCondition implements RunCondition {
    private final JobRecord record;
    private final long tick;
    private final long next;

    TickCondition(JobRecord record, Instant tick, Instant next) {
        this.record = record;
        this.tick = tick.toEpochMilli();
        this.next = next.toEpochMilli();
    }

    @Override
    public boolean isDue() {
        return !decode(record.inspect().value()).contains(tick);
    }

    @Override
    public boolean claim() throws InterruptedException {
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
