package io.locker.benchmarks.features;

import java.util.Locale;

/** What a call does. The size of a call has another meaning for each feature. */
enum Feature {
    /** Acquires and releases an exclusive lock. */
    LOCK,
    /** Acquires and releases a shared lock. The size is the number of other holders. */
    SHARED,
    /** Acquires and releases one of {@link Call#LIMIT} permits. The size is the number of other holders. */
    PERMIT,
    /** Acquires and releases a multi-lock. The size is the number of its names. */
    MULTI,
    /** Runs a job for a new tick. The size is the number of jobs. */
    TICK,
    /** Skips a tick that another client has run. The size is the number of jobs. */
    SKIP,
    /** Joins an election, leads and leaves. The size is the number of candidates. */
    ELECTION,
    /** Gets the result of a single flight. The size is the number of callers. */
    FLIGHT,
    /** Submits an operation to a merge point. The size is the number of callers. */
    MERGE,
    /** Locks rows, and updates them in a guarded transaction. The size is the number of rows. */
    GUARD,
    /** Lists held locks. The size is their number. */
    LIST;

    /** Returns the name in settings, and in the input of a program. */
    String title() {
        return name().toLowerCase(Locale.ROOT);
    }

    boolean isJob() {
        return this == TICK || this == SKIP;
    }
}
