package io.locker.benchmarks.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.benchmarks.clients.ComparedClient;
import io.locker.benchmarks.clients.ComparedLock;
import io.locker.benchmarks.lab.ChildState;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class LoadGeneratorTest {
    private final ChildState state = new ChildState();
    private final List<String> acquired = new CopyOnWriteArrayList<>();

    @AfterEach
    void stopThreads() {
        state.threads().shutdownNow();
    }

    private LoadGenerator.Timings run(Workload workload, Duration time, int cycles) throws Exception {
        state.put(ComparedClient.class, "client", new Recording());
        return new LoadGenerator(workload, List.of("client"), "a", 1, time, cycles).run(state);
    }

    @Test
    void newNamesAreNeverUsedTwice() throws Exception {
        run(Workload.of(Workload.Names.NEW, 3), Duration.ofHours(1), 20);

        assertThat(acquired).hasSize(60).doesNotHaveDuplicates();
    }

    @Test
    void aThreadPausesBothWhileHoldingAndBetweenHolds() throws Exception {
        Duration work = Duration.ofMillis(1);
        long[] times = run(new Workload(Workload.Names.SHARED, 1, 1, work), Duration.ofHours(1), 30)
                .threads()
                .get(0);

        assertThat(acquired).containsOnly("a");
        assertThat(IntStream.range(0, 30).mapToLong(i -> times[4 * i + 2] - times[4 * i + 1]))
                .allMatch(inside -> inside >= work.toNanos());
        assertThat(IntStream.range(1, 30).mapToLong(i -> times[4 * i] - times[4 * i - 1]))
                .anyMatch(outside -> outside > 1.5 * work.toNanos());
    }

    @Test
    void aFailedRequestFailsTheRound() {
        acquired.add("a-1-");

        assertThatThrownBy(() -> run(Workload.of(Workload.Names.OWN, 2), Duration.ZERO, 1))
                .hasRootCauseMessage("planted");
    }

    /** Grants every lock, but fails a second acquire of the name {@code a-1-}. */
    private final class Recording implements ComparedClient {
        @Override
        public ComparedLock lock(String name) {
            return new ComparedLock() {
                @Override
                public void acquire() {
                    if (name.equals("a-1-") && acquired.contains(name)) {
                        throw new IllegalStateException("planted");
                    }
                    acquired.add(name);
                }

                @Override
                public void release() {}
            };
        }

        @Override
        public void close() {}
    }
}
