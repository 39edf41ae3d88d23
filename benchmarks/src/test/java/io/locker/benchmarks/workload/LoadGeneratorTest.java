package io.locker.benchmarks.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.benchmarks.clients.AsyncLocks;
import io.locker.benchmarks.clients.ComparedClient;
import io.locker.benchmarks.lab.ChildState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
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

    private LoadGenerator.Timings run(Workload workload, Duration time, int cycles, int together) throws Exception {
        state.put(ComparedClient.class, "client", new Recording(together));
        return new LoadGenerator(workload, List.of("client"), "a", 1, time, cycles).run(state);
    }

    @Test
    void newNamesAreNeverUsedTwice() throws Exception {
        run(Workload.of(Workload.Names.NEW, 3), Duration.ofHours(1), 20, 1);

        assertThat(acquired).hasSize(60).doesNotHaveDuplicates();
    }

    @Test
    void aThreadPausesBothWhileHoldingAndBetweenHolds() throws Exception {
        Duration work = Duration.ofMillis(1);
        long[] times = run(new Workload(Workload.Names.SHARED, 1, 1, work, false), Duration.ofHours(1), 30, 1)
                .threads()
                .get(0);

        assertThat(acquired).containsOnly("a");
        assertThat(IntStream.range(0, 30).mapToLong(i -> times[4 * i + 2] - times[4 * i + 1]))
                .allMatch(inside -> inside >= work.toNanos());
        assertThat(IntStream.range(1, 30).mapToLong(i -> times[4 * i] - times[4 * i - 1]))
                .anyMatch(outside -> outside > 1.5 * work.toNanos());
    }

    /** The client answers only when five requests are outstanding. */
    @Test
    void aPipelineKeepsItsRequestsOutstandingTogether() throws Exception {
        LoadGenerator.Timings timings =
                run(new Workload(Workload.Names.OWN, 1, 5, Duration.ZERO, true), Duration.ZERO, 1, 5);

        assertThat(timings.threads()).hasSize(5).allMatch(times -> times.length == 4);
    }

    @Test
    void aFailedRequestFailsTheRound() {
        acquired.add("a-1");

        assertThatThrownBy(() -> run(new Workload(Workload.Names.OWN, 1, 2, Duration.ZERO, true), Duration.ZERO, 1, 1))
                .hasRootCauseMessage("planted");
    }

    /** Grants locks in batches, and fails a second acquire of the name {@code a-1}. */
    private final class Recording implements AsyncLocks {
        private final int together;
        private final BlockingQueue<Done> waiting = new LinkedBlockingQueue<>();

        Recording(int together) {
            this.together = together;
        }

        @Override
        public void acquire(String name, Done done) {
            if (name.equals("a-1") && acquired.contains(name)) {
                done.done(new IllegalStateException("planted"));
                return;
            }
            acquired.add(name);
            waiting.add(done);
            List<Done> batch = new ArrayList<>();
            if (waiting.size() >= together) {
                waiting.drainTo(batch);
            }
            batch.forEach(each -> each.done(null));
        }

        @Override
        public void release(String name, Done done) {
            done.done(null);
        }

        @Override
        public void close() {}
    }
}
