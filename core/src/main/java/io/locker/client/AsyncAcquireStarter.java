package io.locker.client;

import io.locker.api.BackendUnavailableException;
import io.locker.driver.ClientContext;
import io.locker.internal.concurrent.CallerTrace;
import io.locker.spi.TimeSource;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;

/**
 * Starts attempts on one of the client's few threads. An unresponsive backend can occupy them all. So an attempt that
 * has timed out fails without being sent, once no other attempt has received a response for a whole request timeout. A
 * backlog on a responsive backend causes no failures.
 */
final class AsyncAcquireStarter {
    private final ClientContext client;
    private final LongAdder answers;
    private final List<AcquireAttempt> attempts;
    private final AtomicBoolean decided = new AtomicBoolean();
    private volatile TimeSource.Timer timer = () -> {};

    AsyncAcquireStarter(ClientContext client, LongAdder answers, List<AcquireAttempt> attempts) {
        this.client = client;
        this.answers = answers;
        this.attempts = attempts;
    }

    /** Runs the start on the executor, unless the attempts fail first. Their wait ends at {@code giveUpAt}. */
    void submit(Executor executor, Runnable start, OptionalLong giveUpAt) {
        giveUpAt.ifPresent(at -> timer = client.time().at(at, this::watch));
        CallerTrace.on(executor).execute(() -> {
            if (decided.compareAndSet(false, true)) {
                timer.cancel();
                start.run();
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
            BackendUnavailableException failure = new BackendUnavailableException(
                    "The claim was not sent in time, because earlier requests are still awaiting a response.", null);
            attempts.forEach(attempt -> attempt.failWithoutRetry(failure));
        }
    }
}
