package io.locker.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.spi.TimeSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/**
 * A tracing agent resumes a trace inside the object that a pool of the JDK runs as its task. So background work must be
 * called from one of the pool's hooks instead. The tests of {@code locker-micrometer} use a real agent.
 */
class BackgroundTraceTest {

    /** Returns the method that the pool's worker has called to get to a task. */
    private static String entryOf(Executor executor) throws Exception {
        CompletableFuture<List<String>> stack = new CompletableFuture<>();
        executor.execute(() -> stack.complete(StackWalker.getInstance()
                .walk(frames ->
                        frames.map(StackWalker.StackFrame::getMethodName).toList())));
        List<String> methods = stack.get(1, TimeUnit.MINUTES);
        return methods.get(methods.indexOf("runWorker") - 1);
    }

    @Test
    void theThreadsOfAClientRunTasksWhereNoTraceIsResumed() throws Exception {
        ClientThreads threads = new ClientThreads();
        try {
            for (Executor executor : List.<Executor>of(
                    threads::requestOrRun, threads::heartbeat, threads::recall, threads::report, threads.workers())) {
                assertThat(entryOf(executor)).isEqualTo("beforeExecute");
            }
        } finally {
            threads.close();
        }
    }

    @Test
    void timersRunWhereNoTraceIsResumedEvenAfterOneHasFailed() throws Exception {
        TimeSource time = TimeSource.system();
        time.at(time.nanos(), () -> {
            throw new IllegalStateException("planted");
        });

        assertThat(entryOf(task -> time.at(time.nanos(), task))).isEqualTo("afterExecute");
    }
}
