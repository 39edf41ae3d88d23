package io.locker.server.access;

import io.locker.api.LockName;
import java.util.Optional;

/**
 * The lock names to which a rule applies: one name or, with a trailing star, all names with a prefix. Like names,
 * patterns are compared character by character. The text is a prefix if {@code open}.
 */
record NamePattern(String text, boolean open) {

    /** Parses {@code orders/42} or {@code orders/*}; throws IllegalArgumentException if no valid name can match. */
    static NamePattern parse(String written) {
        boolean open = written.endsWith("*");
        String text = open ? written.substring(0, written.length() - 1) : written;
        if (text.contains("*")) {
            throw new IllegalArgumentException("A star is allowed only at the end of a name. names=" + written);
        }
        // A prefix may end with a space, but a name may not.
        LockName checked = new LockName(open ? text + "x" : text);
        return new NamePattern(checked.value().substring(0, text.length()), open);
    }

    boolean matches(String name) {
        return open ? name.startsWith(text) : name.equals(text);
    }

    /** Returns whether this pattern matches every name that the other one matches. */
    boolean covers(NamePattern other) {
        return open ? other.text.startsWith(text) : equals(other);
    }

    /** Returns this pattern restricted to names with the given prefix; empty if no such name can match. */
    Optional<NamePattern> within(String prefix) {
        if (text.startsWith(prefix)) {
            return Optional.of(this);
        }
        return open && prefix.startsWith(text) ? Optional.of(new NamePattern(prefix, true)) : Optional.empty();
    }

    @Override
    public String toString() {
        return open ? text + "*" : text;
    }
}
