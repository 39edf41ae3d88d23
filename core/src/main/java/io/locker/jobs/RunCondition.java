package io.locker.jobs;

import io.locker.api.FencingToken;
import io.locker.api.LockInfo;
import java.util.Optional;

/** Decides whether a scheduled call runs the job. Failures of the backend reach the caller. */
public interface RunCondition {

    /** Returns whether the run seems due. Takes no lock, so a caller that skips cannot make another one skip. */
    boolean isDue();

    /** Returns whether the last check has shown that another client held the job's lock moments ago. No I/O. */
    default boolean followsRivalClosely() {
        return false;
    }

    /** Called before {@link #claim} with the token of the job's lock. No I/O. */
    default void lockAcquired(FencingToken token) {}

    /** Checks again and, if the run is due, records that it has started. The caller holds the job's lock. */
    boolean claim() throws InterruptedException;

    /** Returns the record of the started ticks, if the claim has swapped it moments ago. No I/O. */
    default Optional<LockInfo> ticksJustWritten() {
        return Optional.empty();
    }

    /** Called if the work will not begin under this hold, so that a claim does not use the run up. No I/O. */
    void abandon();

    /** Called just before the work of a claimed run begins. No I/O. */
    default void workBegins() {}

    /** Called after a claimed run has ended, if it still holds the job's lock. */
    default void runEnded() throws InterruptedException {}
}
