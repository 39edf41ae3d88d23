package io.locker.statemachine;

import io.locker.api.LockName;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Keeps one copy of each long text in a snapshot, and of each name that a claim lists. A snapshot repeats what its
 * table shared, so without this a table could need many times the heap after a restart.
 */
final class SharedCopies {
    /** A shorter text takes no more room than its entry here. */
    private static final int SHORT = 64;

    private final Map<String, String> texts = new LinkedHashMap<>();
    private final Map<String, LockName> names = new LinkedHashMap<>();

    String of(String text) {
        return text.length() <= SHORT ? text : texts.computeIfAbsent(text, first -> first);
    }

    LockName name(String name) {
        return names.computeIfAbsent(name, LockName::new);
    }
}
