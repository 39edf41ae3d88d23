package io.locker.internal.failure;

import io.locker.spi.TimeSource;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;

/**
 * The types of backend on which an acquire has returned in this JVM. Their classes are loaded, so whatever the JVM
 * loads during a later client's call belongs to other threads, and excuses no delay. This class is thread-safe.
 */
public final class WarmBackends {
    /** By clock, because a simulated JVM has its own. Names, unlike classes, keep no class loader alive. */
    private static final Map<TimeSource, Set<String>> TYPES = new WeakHashMap<>();

    private WarmBackends() {}

    /** Records that an acquire has returned on a backend of the given type. */
    public static synchronized void add(TimeSource time, Class<?> type) {
        TYPES.computeIfAbsent(time, unused -> new HashSet<>()).add(type.getName());
    }

    /** Returns whether an acquire has returned on a backend of the given type. */
    public static synchronized boolean contains(TimeSource time, Class<?> type) {
        return TYPES.getOrDefault(time, Set.of()).contains(type.getName());
    }
}
