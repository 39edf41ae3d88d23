package io.locker.driver;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class ClientThreadsTest {
    private final ThreadPoolExecutor pool =
            new ThreadPoolExecutor(1, 1, 1, TimeUnit.MINUTES, new LinkedBlockingQueue<>(), this::newThread);
    private final AtomicBoolean isFirstThread = new AtomicBoolean(true);
    private final CompletableFuture<Boolean> queuedTaskRan = new CompletableFuture<>();

    /** While the pool makes its first thread, another task is queued and the client closes. */
    private Thread newThread(Runnable worker) {
        if (isFirstThread.getAndSet(false)) {
            assertThat(ClientThreads.execute(pool, () -> queuedTaskRan.complete(true)))
                    .isTrue();
            pool.shutdown();
        }
        return new Thread(worker);
    }

    @Test
    void aTaskAcceptedJustBeforeShutdownStillRuns() throws Exception {
        assertThat(ClientThreads.execute(pool, () -> {})).isFalse();

        assertThat(queuedTaskRan.get(1, TimeUnit.MINUTES)).isTrue();
    }
}
