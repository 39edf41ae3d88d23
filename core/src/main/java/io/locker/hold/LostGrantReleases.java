package io.locker.hold;

import io.locker.driver.ClaimBatch;
import io.locker.driver.ClaimHandle;
import io.locker.driver.ClientContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Releases the grants of a multi-lock's holds that are lost while the backend still has them, as at the end of their
 * maximum hold time. Each hold has its own timer, so those that end while a batch is under way form the next.
 */
public final class LostGrantReleases {
    private final ClientContext client;
    private final Queue<ClientHold> unsent = new ConcurrentLinkedQueue<>();
    private final AtomicInteger unfinished = new AtomicInteger();

    /** Creates the releases of one multi-lock, or of a closing client. */
    public LostGrantReleases(ClientContext client) {
        this.client = client;
    }

    /** Releases the grant of a single lock in the background. */
    static void releaseAlone(ClientHold hold) {
        ClaimHandle handle = hold.handle();
        hold.client().threads().request(() -> {
            handle.release(hold.lingerMicros());
            handle.driver().drive(handle.end()::isDone);
        });
    }

    void release(ClientHold hold) {
        unsent.add(hold);
        if (unfinished.getAndIncrement() == 0) {
            client.threads().request(this::sendBatches);
        }
    }

    private void sendBatches() {
        for (int size = unfinished.get(); size > 0; size = unfinished.addAndGet(-size)) {
            List<ClaimHandle> batch = new ArrayList<>();
            while (batch.size() < size) {
                ClientHold hold = unsent.remove();
                hold.handle().release(hold.lingerMicros());
                batch.add(hold.handle());
            }
            ClaimHandle last = batch.get(size - 1);
            ClaimBatch.drive(batch, last.end()::isDone, () -> false);
        }
    }
}
