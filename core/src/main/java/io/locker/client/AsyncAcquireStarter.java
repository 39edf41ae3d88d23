package io.locker.client;

import io.locker.api.BackendUnavailableException;
import io.locker.driver.ClientContext;
import io.locker.internal.concurrent.CallerTrace;
import io.locker.spi.TimeSource;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;

/**
 * Starts an attempt on one of the client's few threads. An unresponsive backend can occupy them all. So an attempt that
 * has timed out fails without being sent, once no other attempt has received a response for a whole request timeout. A
 * backlog on a responsive backend causes no failures.
 */
final class AsyncAcquireStarter {
    private final ClientContext client;
    private final LongAdder answers;
    private final AcquireAttempt attempt;
    private final AtomicBoolean decided = new AtomicBoolean();
    private volatile TimeSource.Timer timer = () -> {};

    AsyncAcquireStarter(ClientContext client, LongAdder answers, AcquireAttempt attempt) {
        this.client = client;
        this.answers = answers;
        this.attempt = attempt;
    }

    void submit() {
        attempt.giveUpAt().ifPresent(at -> timer = client.time().at(at, this::watch));
        CallerTrace.on(client.threads()::requestOrRun).execute(() -> {
            if (decided.compareAndSet(false, true)) {
                timer.cancel();
                attempt.start();
            }
        });
    }

    private void watch() {
        long before = answers.sum();
        TimeSource time = client.time();
        if (!decided.get()) {
            timer = time.at(time.nanos() + client.requestTimeout().toNanos(), () -> giveUpUnlessAnsweredSince(before));
        }
    }

    private void giveUpUnlessAnsweredSince(long before) {
        if (answers.sum() != before) {
            watch();
        } else if (decided.compareAndSet(false, true)) {
            attempt.failWithoutRetry(new BackendUnavailableException(
                    "The claim was not sent in time, because earlier requests are still awaiting a response.", null));
        }
    }
}
