package io.locker.quarkus;

import com.cronutils.model.time.ExecutionTime;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * The ticks of one cron expression: the times that the parser gives if it goes from each to the next. When the clocks
 * go back, it so passes over the second 02:30 of a daily schedule, although it returns that time if asked shortly
 * before or after it.
 */
record CronTicks(ExecutionTime times, ZoneId zone) {

    Optional<Instant> firstAfter(Instant time) {
        return times.nextExecution(time.truncatedTo(ChronoUnit.SECONDS).atZone(zone))
                .flatMap(next -> isRepetition(next) ? times.nextExecution(next) : Optional.of(next))
                .map(ZonedDateTime::toInstant)
                .filter(time::isBefore);
    }

    Optional<Instant> lastUpTo(Instant time) {
        return times.lastExecution(
                        time.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1).atZone(zone))
                .map(last -> isRepetition(last) ? last.withEarlierOffsetAtOverlap() : last)
                .map(ZonedDateTime::toInstant);
    }

    private boolean isRepetition(ZonedDateTime time) {
        ZonedDateTime first = time.withEarlierOffsetAtOverlap();
        return first.isBefore(time)
                && times.nextExecution(first).map(time::isBefore).orElse(true);
    }
}
