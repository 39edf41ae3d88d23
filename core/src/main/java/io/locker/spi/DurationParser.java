package io.locker.spi;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses durations as people type them, in the same way for the command, settings, addresses and HTTP. */
public final class DurationParser {
    /** Forms that are accepted, for error messages. */
    public static final String EXAMPLES = "500ms, 90s, 1m30s, 1.5h or PT10S";

    private static final int MAX_LENGTH = 64;
    private static final Duration MAX_DURATION = Duration.ofMillis(Long.MAX_VALUE);
    private static final Pattern PART = Pattern.compile("\\h*+([0-9]*\\.[0-9]++|[0-9]++)\\h*+([a-z]*+)");

    private DurationParser() {}

    /**
     * Parses a duration: ISO-8601, a number, or numbers with units, the largest unit first. The units are {@code ms},
     * {@code s}, {@code m} or {@code min}, {@code h} and {@code d}, or their English names. They are in lower case,
     * because {@code M} is a month in other programs.
     *
     * @param text the text to parse, such as {@code 10}, {@code 1m30s}, {@code 1.5h}, {@code 500 ms} or {@code PT10S}
     * @param defaultUnit the unit to assume for a number without one
     * @return the duration, rounded down to nanoseconds; empty if the text is not a duration, is negative, has more
     *     than 64 characters, or exceeds {@link Long#MAX_VALUE} milliseconds
     */
    public static Optional<Duration> parse(String text, TimeUnit defaultUnit) {
        String stripped = Objects.requireNonNull(text, "text").strip();
        Objects.requireNonNull(defaultUnit, "defaultUnit");
        if (stripped.isEmpty() || stripped.length() > MAX_LENGTH) {
            return Optional.empty();
        }
        try {
            boolean iso = stripped.regionMatches(true, stripped.startsWith("+") ? 1 : 0, "P", 0, 1);
            Duration read = iso ? Duration.parse(stripped) : sumOfParts(stripped, defaultUnit);
            return read == null || read.isNegative() || read.compareTo(MAX_DURATION) > 0
                    ? Optional.empty()
                    : Optional.of(read);
        } catch (DateTimeParseException | ArithmeticException e) {
            return Optional.empty();
        }
    }

    private static @Nullable Duration sumOfParts(String text, TimeUnit defaultUnit) {
        Matcher part = PART.matcher(text);
        BigDecimal seconds = BigDecimal.ZERO;
        TimeUnit previous = null;
        for (int from = 0; from < text.length(); from = part.end()) {
            if (!part.region(from, text.length()).lookingAt()) {
                return null;
            }
            boolean bareNumber = from == 0 && part.end(1) == text.length();
            TimeUnit unit = bareNumber ? defaultUnit : unit(part.group(2));
            if (unit == null || (previous != null && unit.compareTo(previous) >= 0)) {
                return null;
            }
            previous = unit;
            seconds = seconds.add(new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf(unit.toNanos(1), 9)));
        }
        long whole = seconds.toBigInteger().longValueExact();
        return Duration.ofSeconds(
                whole,
                seconds.subtract(BigDecimal.valueOf(whole)).movePointRight(9).longValue());
    }

    private static @Nullable TimeUnit unit(String name) {
        return switch (name) {
            case "ms", "millisecond", "milliseconds" -> TimeUnit.MILLISECONDS;
            case "s", "sec", "second", "seconds" -> TimeUnit.SECONDS;
            case "m", "min", "minute", "minutes" -> TimeUnit.MINUTES;
            case "h", "hour", "hours" -> TimeUnit.HOURS;
            case "d", "day", "days" -> TimeUnit.DAYS;
            default -> null;
        };
    }
}
