package io.locker.spring.method;

import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/** Reads the durations in properties and annotations. */
public final class Durations {
    /** Spring reads a bare number as milliseconds, but whoever writes one from 1 to 999 may well mean seconds. */
    private static final Pattern AMBIGUOUS = Pattern.compile("\\+?0*[1-9][0-9]{0,2}");

    private Durations() {}

    /** Parses a text that may have placeholders. A blank one is no duration. */
    public static Optional<Duration> resolve(String setting, String text, Environment environment) {
        return Optional.of(environment.resolveRequiredPlaceholders(text))
                .filter(StringUtils::hasText)
                .map(value -> parse(setting, value));
    }

    /** Parses the value of a setting as Spring Boot does, unless it {@linkplain #requireUnit needs a unit}. */
    public static Duration parse(String setting, String text) {
        requireUnit(setting, text);
        return DurationStyle.detectAndParse(text.strip());
    }

    /** Throws an {@link IllegalArgumentException} that names the setting if its value is a small, bare number. */
    public static void requireUnit(String setting, String text) {
        String number = text.strip();
        if (AMBIGUOUS.matcher(number).matches()) {
            throw new IllegalArgumentException(
                    "The duration has no unit; write " + number + "s or " + number + "ms. setting=" + setting);
        }
    }
}
