package io.locker.server.http.request;

import io.locker.internal.text.NearestName;
import io.locker.spi.DurationParser;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** The fields of a request, checked one by one. */
final class RequestFields {
    private final Map<String, Object> fields;

    /** Wraps the fields, all of which must be known. A known field that is null counts as absent. */
    RequestFields(Map<String, Object> fields, Set<String> known) {
        this.fields = new HashMap<>(fields);
        this.fields.values().removeIf(Json.ABSENT::equals);
        for (String key : fields.keySet()) {
            if (!known.contains(key)) {
                throw Problem.malformed("The field is unknown. field=\"" + key + "\" known="
                                + List.copyOf(known).stream().sorted().toList() + NearestName.hint(key, known))
                        .refused();
            }
        }
    }

    boolean has(String key) {
        return fields.containsKey(key);
    }

    /** Returns a string field, or the default if it is absent. */
    String text(String key, String otherwise) {
        Object value = fields.get(key);
        return value == null ? otherwise : text(key, value);
    }

    /** Returns a string field that must be present and not blank. */
    String requiredText(String key) {
        String text = text(key, "");
        if (text.isBlank()) {
            throw Problem.malformed("This field is required. field=" + key).refused();
        }
        return text;
    }

    private static String text(String key, Object value) {
        if (!(value instanceof String text)) {
            throw Problem.malformed("This field must be a string. field=" + key).refused();
        }
        if (text.codePoints().anyMatch(c -> Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE)) {
            throw Problem.malformed("A string must not contain control characters or unpaired surrogates. field=" + key)
                    .refused();
        }
        return text;
    }

    /** Returns a 32-bit integer field, given as a JSON number or as a query parameter. */
    int number(String key, int least, int most, int otherwise) {
        Object value = fields.get(key);
        if (value == null) {
            return otherwise;
        }
        long number = value instanceof Integer given ? given : digits(key, text(key, value), most);
        if (number < least || number > most) {
            throw Problem.malformed("A number is out of range. field=" + key + " least=" + least + " greatest=" + most)
                    .refused();
        }
        return (int) number;
    }

    /** Returns a positive 64-bit field, which is sent as a string so that no JSON parser rounds it. */
    OptionalLong longNumber(String key, long most) {
        Object value = fields.get(key);
        if (value == null) {
            return OptionalLong.empty();
        }
        if (!(value instanceof String text)) {
            throw Problem.malformed("A 64-bit number must be a string, such as \"12\". field=" + key)
                    .refused();
        }
        long number = digits(key, text, most);
        if (number < 1 || number > most) {
            throw Problem.malformed("A number is out of range. field=" + key + " least=1 greatest=" + most)
                    .refused();
        }
        return OptionalLong.of(number);
    }

    private static long digits(String key, String text, long most) {
        if (text.isEmpty() || text.length() > 19 || !text.chars().allMatch(c -> c >= '0' && c <= '9')) {
            throw Problem.malformed("A number must consist of 1 to 19 decimal digits. field=" + key)
                    .refused();
        }
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw Problem.malformed("A number is out of range. field=" + key + " greatest=" + most)
                    .refused();
        }
    }

    /** Returns a duration field, in whole milliseconds. A number without a unit is seconds. */
    Duration duration(String key, Duration least, Duration most, Duration otherwise) {
        if (!has(key)) {
            return otherwise;
        }
        String text = fields.get(key) instanceof Integer seconds ? seconds.toString() : text(key, "");
        Duration span = DurationParser.parse(text, TimeUnit.SECONDS)
                .orElseThrow(() -> Problem.malformed(
                                "The value must be a duration such as " + DurationParser.EXAMPLES + ". field=" + key)
                        .refused())
                .truncatedTo(ChronoUnit.MILLIS);
        if (span.compareTo(least) < 0 || span.compareTo(most) > 0) {
            throw Problem.malformed("A duration is out of range. field=" + key + " leastMillis=" + least.toMillis()
                            + " greatestMillis=" + most.toMillis())
                    .refused();
        }
        return span;
    }
}
