package io.locker.internal.failure;

import java.lang.ref.WeakReference;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * The backends whose opening has shown the JVM to be slow. Their clients need to know that, but a program may open a
 * backend itself and pass only that to the client. This class is thread-safe, and keeps no backend alive.
 */
public final class SlowOpenings {
    private static final List<WeakReference<Object>> BACKENDS = new CopyOnWriteArrayList<>();

    private SlowOpenings() {}

    static void add(Object backend) {
        BACKENDS.removeIf(known -> known.get() == null);
        BACKENDS.add(new WeakReference<>(backend));
    }

    /** Returns whether the JVM was slow while it opened the backend. */
    public static boolean contains(Object backend) {
        for (WeakReference<Object> known : BACKENDS) {
            if (known.refersTo(backend)) {
                return true;
            }
        }
        return false;
    }

    /** Passes what is known of a backend, if there is one, to its wrapper, and returns the wrapper. */
    public static <T> T passOn(@Nullable Object backend, T wrapper) {
        if (backend != null && contains(backend)) {
            add(wrapper);
        }
        return wrapper;
    }
}
