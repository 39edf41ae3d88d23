package io.locker.jobs;

import java.time.Duration;

/** A framework's scheduler, as far as a job needs it for calls out of turn. Any thread may call it. */
public interface JobScheduler {

    /** Calls the job's method after a delay, so that the call reaches {@link RunOffer#run}. */
    void schedule(RunOffer offer, Duration delay);

    /** Returns whether the job's schedule was cancelled while the application goes on. */
    default boolean isCancelled() {
        return false;
    }
}
