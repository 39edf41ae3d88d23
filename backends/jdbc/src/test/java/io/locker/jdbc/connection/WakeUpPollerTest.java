package io.locker.jdbc.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.internal.failure.Backoff;
import io.locker.testkit.Await;
import io.locker.testkit.WakeRecorder;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** The end of a poller whose poll takes as long as the test wants. */
final class WakeUpPollerTest {
    private final CompletableFuture<Thread> polling = new CompletableFuture<>();
    private final CompletableFuture<Boolean> response = new CompletableFuture<>();
    private final AtomicInteger idleConnections = new AtomicInteger(1);
    private final WakeUpPoller poller = new WakeUpPoller("poller", Backoff.ofMillis(1, 1), Duration.ofSeconds(1)) {
        @Override
        protected long pause(long now) {
            return polling.isDone() ? Long.MAX_VALUE : 0;
        }

        @Override
        protected void poll() {
            polling.complete(Thread.currentThread());
            response.join();
            idleConnections.incrementAndGet();
        }
    };

    private Thread suspendDuringAPoll() throws ExecutionException {
        poller.listen("first", new WakeRecorder());
        Thread thread = Await.get(polling);
        poller.forget("first");
        poller.suspend(() -> idleConnections.set(0));
        assertThat(idleConnections).hasValue(0);
        return thread;
    }

    private void endPoll(Thread thread) {
        response.complete(true);
        Await.until("the thread has ended", () -> !thread.isAlive());
    }

    @Test
    void aPollThatOutlastsASuspensionLeavesNoConnection() throws ExecutionException {
        endPoll(suspendDuringAPoll());

        assertThat(idleConnections).hasValue(0);
    }

    @Test
    void aNewSessionEndsTheSuspension() throws ExecutionException {
        Thread thread = suspendDuringAPoll();
        poller.listen("second", new WakeRecorder());
        poller.forget("second");
        endPoll(thread);

        assertThat(idleConnections).hasValue(1);
    }
}
