package io.locker.client;

import io.locker.api.BackendUnavailableException;
import io.locker.spi.TimeSource;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Starts an attempt on one of the client's few threads. A silent backend can occupy them all, so an attempt that still
 * has no thread one request timeout after its time to wait fails without being sent.
 */
final class DeferredStart {
    private final LockClient client;
    private final AcquireAttempt attempt;
    private final AtomicBoolean decided = new AtomicBoolean();

    DeferredStart(LockClient client, AcquireAttempt attempt) {
        this.client = client;
        this.attempt = attempt;
    }

    void submit() {
        OptionalLong giveUpAt = attempt.giveUpAt();
        TimeSource.Timer timer = giveUpAt.isEmpty()
                ? () -> {}
                : client.time()
                        .at(giveUpAt.getAsLong() + client.requestTimeout().toNanos(), this::giveUp);
        client.threads().requestOrRun(() -> {
            timer.cancel();
            if (decided.compareAndSet(false, true)) {
                attempt.start();
            }
        });
    }

    private void giveUp() {
        if (decided.compareAndSet(false, true)) {
            attempt.failForGood(new BackendUnavailableException(
                    "The claim was not sent in time, because earlier requests are not answered yet.", null));
        }
    }
}
