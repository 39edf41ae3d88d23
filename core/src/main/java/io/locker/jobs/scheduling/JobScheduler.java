package io.locker.jobs.scheduling;

import java.time.Duration;

/** A framework's scheduler, as far as a job needs it for calls out of turn. Any thread may call it. */
public interface JobScheduler {

    /** Calls the job's method after a delay, so that the call reaches {@link RunOffer#begin}. */
    void schedule(RunOffer offer, Duration delay);

    /** Moves the next call of a fixed rate or delay, if the scheduler can. */
    default void moveNextCall(Duration delay) {}

    /** Returns whether the calls out of turn take threads that the application's other tasks need. */
    default boolean sharesThreads() {
        return false;
    }

    /** Returns whether the job's schedule was cancelled while the application goes on. */
    default boolean isCancelled() {
        return false;
    }
}
