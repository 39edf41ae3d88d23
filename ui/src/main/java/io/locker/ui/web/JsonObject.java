package io.locker.ui.web;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Writes a JSON object field by field. The output is ASCII, so that no character of a name affects a terminal. */
final class JsonObject {
    private final StringBuilder text = new StringBuilder("{");

    /**
     * Adds a field. An empty optional is written as null, a duration as milliseconds, an enum constant in lower case,
     * and an object of any type without a JSON counterpart as its string.
     */
    JsonObject put(String name, @Nullable Object value) {
        text.append(text.length() > 1 ? ",\"" : "\"").append(name).append("\":");
        write(value);
        return this;
    }

    private void write(@Nullable Object value) {
        if (value == null || value instanceof Number || value instanceof Boolean || value instanceof JsonObject) {
            text.append(value);
        } else if (value instanceof Optional<?> optional) {
            write(optional.orElse(null));
        } else if (value instanceof Duration duration) {
            text.append(duration.toMillis());
        } else if (value instanceof Enum<?> constant) {
            quote(constant.name().toLowerCase(Locale.ROOT));
        } else if (value instanceof List<?> list) {
            text.append('[');
            for (int i = 0; i < list.size(); i++) {
                text.append(i == 0 ? "" : ",");
                write(list.get(i));
            }
            text.append(']');
        } else {
            quote(value.toString());
        }
    }

    private void quote(String value) {
        text.append('"');
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            if (c == '"' || c == '\\') {
                text.append('\\').append(c);
            } else if (c < ' ' || c > '~' || c == '<') {
                text.append("\\u").append(Integer.toHexString(0x10000 + c), 1, 5);
            } else {
                text.append(c);
            }
        }
        text.append('"');
    }

    @Override
    public String toString() {
        return text + "}";
    }
}
