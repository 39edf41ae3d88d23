package io.locker.internal.framework;

import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Marks the time for which a thread runs a locked method. It must then read from the database, because a second-level
 * cache may lack what the previous holder has written on another instance. Only that thread may use an instance.
 */
public final class FreshReads implements AutoCloseable {
    /** Has an entry only while a thread is marked, so nothing stays behind on the threads of a pool. */
    private static final Map<Thread, FreshReads> OUTERMOST = new ConcurrentHashMap<>();

    private final Thread thread = Thread.currentThread();
    private final IdentityHashMap<Object, Change> changes = new IdentityHashMap<>();

    /** A change of a session, which lasts until the thread is no longer marked. */
    public interface Change {
        /** Returns false once the session is closed. */
        boolean isInEffect();

        void undo();
    }

    private FreshReads() {}

    /** Marks the calling thread until the result is closed. Inside another such time, this changes nothing. */
    public static FreshReads begin() {
        FreshReads begun = new FreshReads();
        OUTERMOST.putIfAbsent(begun.thread, begun);
        return begun;
    }

    /** Returns whether the calling thread is marked. */
    public static boolean areRequired() {
        return OUTERMOST.containsKey(Thread.currentThread());
    }

    /** Notes a change of a session by the marked thread. Only the first change of each session is undone. */
    public static void undoAtEnd(Object session, Change change) {
        IdentityHashMap<Object, Change> changes = Objects.requireNonNull(OUTERMOST.get(Thread.currentThread())).changes;
        changes.values().removeIf(earlier -> !earlier.isInEffect());
        changes.putIfAbsent(session, change);
    }

    @Override
    public void close() {
        if (OUTERMOST.remove(thread, this)) {
            changes.values().stream().filter(Change::isInEffect).forEach(Change::undo);
        }
    }
}
