package io.locker.jobs.history;

import io.locker.api.LockInfo;
import io.locker.internal.concurrent.Uninterruptibly;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** The write that settles a tick whose run has ended. It does not need the job's lock. */
public interface TickCompletion extends JobWrite {
    /**
     * Sends the write, and waits for its outcome.
     *
     * @param current records of the job that need not be read, because the run has just written them
     */
    void sendKnowing(List<LockInfo> current) throws InterruptedException;

    @Override
    default void send() throws InterruptedException {
        sendKnowing(List.of());
    }

    /** Starts the write on another thread. The result awaits that attempt, and later repeats it if it has failed. */
    default JobWrite start(JobClient client, List<LockInfo> current) {
        SideRequest<Boolean> first = SideRequest.start(
                client,
                () -> Uninterruptibly.until(client.time(), client.time().nanos(), time -> {
                    sendKnowing(current);
                    return true;
                }));
        AtomicBoolean hasFailed = new AtomicBoolean();
        return () -> {
            if (hasFailed.get()) {
                send();
                return;
            }
            try {
                first.await();
            } catch (RuntimeException e) {
                hasFailed.set(true);
                throw e;
            }
        };
    }
}
