package io.locker.api;

/**
 * A claim that the program has just made, as a {@link LockObserver} sees it.
 *
 * @param name the name of the lock, or the first one if the backend grants several at once. It may contain a customer's
 *     key, and has too many values for the tag of a metric
 * @param nameTemplate the {@linkplain AcquireOptions#nameTemplate(String) template of the name}; empty if none is set
 * @param mode the requested mode
 * @param kind what the lock is for
 */
public record ObservedClaim(LockName name, String nameTemplate, LockMode mode, Kind kind) {

    /** What a lock is for. */
    public enum Kind {
        /** The program uses the lock itself, or as a semaphore or an election. */
        LOCK,
        /** A {@link DistributedJob} runs under the lock. */
        JOB,
        /** The client holds the lock briefly, to write a job's history, ticks or schedule. */
        JOB_RECORD
    }
}
