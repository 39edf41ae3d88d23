package io.locker.cli.support;

import io.locker.api.DurationText;
import io.locker.spi.DurationParser;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.TimeUnit;

/** Parses and formats the durations in the command's options and messages. A number without a unit is seconds. */
public final class Durations {
    private static final Duration LONGEST = Duration.ofDays(3650);

    private Durations() {}

    /**
     * Parses an option's duration, from zero to ten years.
     *
     * @throws CommandException if the text is not such a duration; the message gives the reason
     */
    public static Duration parse(String option, String text) {
        Duration duration = DurationParser.parse(text, TimeUnit.SECONDS).orElse(null);
        if (duration == null && text.matches("(?i)(P.*)?-[0-9P].*")) {
            throw refuse("A duration must not be negative.", option, text);
        }
        if (duration == null) {
            throw refuse(
                    "A duration must be a number of seconds, or have a form such as " + DurationParser.EXAMPLES + ".",
                    option,
                    text);
        }
        if (duration.compareTo(LONGEST) > 0) {
            throw refuse("A duration must not exceed 3650 days.", option, text);
        }
        return duration;
    }

    /**
     * Parses an option's duration, from one millisecond to ten years.
     *
     * @throws CommandException if the text is not such a duration; the message gives the reason
     */
    public static Duration parsePositive(String option, String text) {
        Duration duration = parse(option, text);
        if (duration.toMillis() == 0) {
            throw refuse("This duration must be at least 1ms.", option, text);
        }
        return duration;
    }

    private static CommandException refuse(String sentence, String option, String text) {
        return CommandException.usage(sentence + " " + option + "=" + text);
    }

    /** Formats a duration that is not negative in whole units, such as {@code 340 ms} or {@code 3 min 5 s}. */
    public static String describe(Duration duration) {
        return DurationText.of(
                duration.truncatedTo(duration.toSeconds() == 0 ? ChronoUnit.MILLIS : ChronoUnit.SECONDS));
    }
}
