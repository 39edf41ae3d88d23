package io.locker.jobs.history;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The times in which an {@link AnnouncedSchedule} expects no tick to start: its pauses, and the times in which another
 * scheduler ran the job. They are kept because a tick can be announced long after its time. Not thread-safe.
 */
final class Exemptions {
    private static final int MAX_SPANS = 8;

    private final List<Span> spans = new ArrayList<>();
    private @Nullable Instant pausedSince;

    record Span(Instant from, Instant to) {}

    List<Span> spans() {
        return List.copyOf(spans);
    }

    Optional<Instant> pausedSince() {
        return Optional.ofNullable(pausedSince);
    }

    /** Adds a span, or lengthens the one with the same beginning. */
    void add(Instant from, Instant to) {
        spans.removeIf(span -> span.from.equals(from));
        spans.add(new Span(from, to));
        if (spans.size() > MAX_SPANS) {
            spans.remove(0);
        }
    }

    void beginPause(Instant now) {
        pausedSince = now;
    }

    /** A stored pause may have only the operator's time for its beginning. */
    void endPause(Instant operatorsTime, Instant now) {
        add(pausedSince().orElse(operatorsTime), now);
        pausedSince = null;
    }

    /** Judges a due tick of a paused job. If the beginning of the pause is not stored, it covers all such ticks. */
    boolean isInPresentPause(Tick tick) {
        return pausedSince == null || !tick.at().plus(tick.tolerance()).isBefore(pausedSince);
    }

    boolean covers(Tick tick) {
        return spans.stream()
                .anyMatch(span -> !tick.at().plus(tick.tolerance()).isBefore(span.from)
                        && !tick.at().minus(tick.tolerance()).isAfter(span.to));
    }

    /** Follows a step of the record's clock. */
    void shift(Duration step) {
        spans.replaceAll(span -> new Span(span.from.plus(step), span.to.plus(step)));
        pausedSince = pausedSince == null ? null : pausedSince.plus(step);
    }
}
