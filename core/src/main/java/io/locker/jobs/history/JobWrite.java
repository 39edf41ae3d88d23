package io.locker.jobs.history;

import io.locker.api.LockException;

/** A write to a record of a job, which is safe to repeat. It throws a {@link LockException} if the backend fails. */
public interface JobWrite {
    /** Sends the write, and waits for its outcome. */
    void send() throws InterruptedException;
}
