package io.locker.jobs;

import io.locker.api.LockException;

/** A write to a record of a job, which is safe to repeat. It throws a {@link LockException} if the backend fails. */
interface JobWrite {
    void send() throws InterruptedException;
}
