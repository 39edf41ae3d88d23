package io.locker.cli.support;

import java.util.List;
import java.util.Optional;

/** Writes one JSON object, field by field, in the order given. */
public final class Json {
    private final StringBuilder text = new StringBuilder("{");

    /** Creates an empty object. */
    public Json() {
        // It has no fields yet.
    }

    /**
     * Adds a string field.
     *
     * @param name the name of the field
     * @param value the text
     * @return this
     */
    public Json string(String name, String value) {
        key(name);
        quote(value);
        return this;
    }

    /**
     * Adds a number field.
     *
     * @param name the name of the field
     * @param value the number
     * @return this
     */
    public Json number(String name, long value) {
        key(name);
        text.append(value);
        return this;
    }

    /**
     * Adds a number field, which is {@code null} if the value is empty.
     *
     * @param name the name of the field
     * @param value the number
     * @return this
     */
    public Json number(String name, Optional<Long> value) {
        key(name);
        text.append(value.map(String::valueOf).orElse("null"));
        return this;
    }

    /**
     * Adds a boolean field.
     *
     * @param name the name of the field
     * @param value the value
     * @return this
     */
    public Json bool(String name, boolean value) {
        key(name);
        text.append(value);
        return this;
    }

    /**
     * Adds an array field.
     *
     * @param name the name of the field
     * @param objects the elements, each as JSON
     * @return this
     */
    public Json array(String name, List<String> objects) {
        key(name);
        text.append('[').append(String.join(",", objects)).append(']');
        return this;
    }

    /**
     * Adds an object field, which is {@code null} if the value is empty.
     *
     * @param name the name of the field
     * @param object the object as JSON
     * @return this
     */
    public Json object(String name, Optional<String> object) {
        key(name);
        text.append(object.orElse("null"));
        return this;
    }

    private void key(String name) {
        if (text.length() > 1) {
            text.append(',');
        }
        quote(name);
        text.append(':');
    }

    /** Escapes all unsafe characters, because JSON is also read on terminals. */
    private void quote(String value) {
        text.append('"');
        value.codePoints().forEach(c -> {
            if (c == '"' || c == '\\') {
                text.append('\\').append((char) c);
            } else if (SafeText.isUnsafe(c)) {
                for (char unit : Character.toChars(c)) {
                    text.append("\\u").append(Integer.toHexString(0x10000 + unit), 1, 5);
                }
            } else {
                text.appendCodePoint(c);
            }
        });
        text.append('"');
    }

    /** Returns the object as JSON text. */
    @Override
    public String toString() {
        return text + "}";
    }
}
