package io.locker.internal.framework;

import java.util.Optional;

/** The properties {@code locker.*} as a framework has resolved them, and the sources that they come from. */
public interface PropertyLookup {

    /** Returns the value that has precedence, as it was written. */
    Optional<String> written(String name);

    /** Describes where that value comes from, such as a file and a line. It omits the value, which may be secret. */
    String sourceOf(String name);

    /** Compares two properties by their sources. The result is positive if the first would override the second. */
    int comparePrecedence(String name, String other);

    /** Returns a property's value. An empty one means that the property is unset, whatever lower sources say. */
    default Optional<String> text(String name) {
        return written(name).map(String::strip).filter(value -> !value.isEmpty());
    }

    /** Returns the refusal of two properties that contradict each other, with the source of each. */
    default RuntimeException conflict(String problem, String first, String second) {
        return refusal(problem + fieldsOf(first, second));
    }

    /** Returns two properties and their sources as the fields of a message. */
    default String fieldsOf(String first, String second) {
        return " first=" + first + " firstSource=" + quote(sourceOf(first)) + " second=" + second + " secondSource="
                + quote(sourceOf(second));
    }

    /** Returns the framework's exception for properties that are missing or do not go together. */
    default RuntimeException refusal(String message) {
        return new IllegalArgumentException(message);
    }

    /** Returns the description of a source as the value of a message's field. */
    static String quote(String source) {
        return '"' + source.replace('"', '\'') + '"';
    }
}
