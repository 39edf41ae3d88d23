package io.locker.ui.text;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.core.io.CharacterEscapes;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Collects the fields of a JSON object. Escapes {@link UnsafeCharacters}, because JSON is also read on terminals. */
public final class JsonObject {
    private static final JsonFactory JSON =
            new JsonFactoryBuilder().characterEscapes(new QuotesOnly()).build();

    private final Map<String, @Nullable Object> fields = new LinkedHashMap<>();

    /** Creates an object without fields. */
    public JsonObject() {}

    /**
     * Adds a field. An empty optional is written as null, a duration as milliseconds, an enum constant in lower case,
     * and an object of any type without a JSON counterpart as its string.
     */
    public JsonObject put(String name, @Nullable Object value) {
        fields.put(name, value);
        return this;
    }

    @Override
    public String toString() {
        StringWriter text = new StringWriter();
        try (JsonGenerator out = JSON.createGenerator(text)) {
            write(out, fields);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return escapeUnsafe(text.toString());
    }

    /** Writes a value as {@link #put} describes, with the escapes of the given generator. */
    public static void write(JsonGenerator out, @Nullable Object value) throws IOException {
        if (value == null || value instanceof Number || value instanceof Boolean) {
            out.writeObject(value);
        } else if (value instanceof JsonObject object) {
            write(out, object.fields);
        } else if (value instanceof Optional<?> optional) {
            write(out, optional.orElse(null));
        } else if (value instanceof Duration duration) {
            out.writeNumber(duration.toMillis());
        } else if (value instanceof Enum<?> constant) {
            out.writeString(constant.name().toLowerCase(Locale.ROOT));
        } else if (value instanceof Map<?, ?> map) {
            out.writeStartObject();
            for (Map.Entry<?, ?> field : map.entrySet()) {
                out.writeFieldName(String.valueOf(field.getKey()));
                write(out, field.getValue());
            }
            out.writeEndObject();
        } else if (value instanceof Collection<?> items) {
            out.writeStartArray();
            for (Object item : items) {
                write(out, item);
            }
            out.writeEndArray();
        } else {
            out.writeString(value.toString());
        }
    }

    /** Jackson's own hook for escapes sees each half of a surrogate pair alone, and so cannot classify it. */
    private static String escapeUnsafe(String json) {
        StringBuilder safe = new StringBuilder(json.length());
        json.codePoints().forEach(codePoint -> {
            if (UnsafeCharacters.include(codePoint)) {
                for (char unit : Character.toChars(codePoint)) {
                    safe.append("\\u").append(HexFormat.of().toHexDigits(unit));
                }
            } else {
                safe.appendCodePoint(codePoint);
            }
        });
        return safe.toString();
    }

    /** Leaves control characters to {@link #escapeUnsafe}, so that all are written in one form. */
    private static final class QuotesOnly extends CharacterEscapes {
        private static final long serialVersionUID = 1;

        @Override
        public int[] getEscapeCodesForAscii() {
            int[] codes = standardAsciiEscapesForJSON();
            Arrays.fill(codes, 0, 0x20, ESCAPE_NONE);
            return codes;
        }

        @Override
        public @Nullable SerializableString getEscapeSequence(int character) {
            return null;
        }
    }
}
