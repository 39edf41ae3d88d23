package io.locker.jobs.scheduling;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What really stood in a job's way, and when. It checks the cause in each warning of missed ticks. */
final class CauseLedger {
    private static final Pattern MISSED = Pattern.compile("has missed ticks.* count=(\\d+) last=(\\S+)(.*)");

    /** The causes that warnings have named so far. */
    final Set<Cause> named = EnumSet.noneOf(Cause.class);

    private final List<Span> spans = new ArrayList<>();

    enum Cause {
        NOT_UP("not up"),
        OUTAGE("backend"),
        STRANGER("another program"),
        BUSY_SCHEDULER("pool.size");

        private final String words;

        Cause(String words) {
            this.words = words;
        }
    }

    private record Span(Cause cause, Duration from, Duration to) {}

    void held(Cause cause, Duration from, Duration to) {
        spans.add(new Span(cause, from, to));
    }

    void check(String warning, TickLedger ticks) {
        Matcher fields = MISSED.matcher(warning);
        if (!fields.find()) {
            return;
        }
        Duration last = Duration.between(JobWorld.START, Instant.parse(fields.group(2)));
        List<TickLedger.Window> missed = ticks.unstartedUpTo(last, Long.parseLong(fields.group(1)));
        Stream.of(Cause.values())
                .filter(cause -> fields.group(3).contains(cause.words))
                .forEach(cause -> {
                    if (missed.stream().noneMatch(window -> heldIn(window, cause))) {
                        throw new AssertionError("The cause did not hold at a missed tick. warning=" + warning);
                    }
                    named.add(cause);
                });
    }

    private boolean heldIn(TickLedger.Window window, Cause cause) {
        return spans.stream()
                .anyMatch(span -> span.cause == cause
                        && span.to.compareTo(window.from()) >= 0
                        && span.from.compareTo(window.to()) < 0);
    }
}
