package io.locker.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(180)
class SerialQueueTest {
    private final ExecutorService threads = Executors.newFixedThreadPool(4);
    private final List<Integer> handled = new ArrayList<>();
    private final SerialQueue<Integer> counting = new SerialQueue<>(this::bringNext, () -> {});

    @AfterEach
    void end() {
        threads.shutdownNow();
    }

    @Test
    void anItemAddedByTheHandlerIsHandledAfterTheCurrentOne() {
        counting.add(1);
        counting.work();

        assertThat(handled).containsExactly(1, 2, 3);
    }

    private void bringNext(int item) {
        if (item < 3) {
            counting.add(item + 1);
            counting.work();
        }
        handled.add(item);
    }

    @Test
    void itemsFromManyThreadsAreAllHandledOneAtATime() throws Exception {
        SerialQueue<Integer> queue = new SerialQueue<>(handled::add, () -> {});
        List<Future<?>> bringing = new ArrayList<>();
        for (int thread = 0; thread < 4; thread++) {
            bringing.add(threads.submit(() -> bringMany(queue)));
        }
        for (Future<?> one : bringing) {
            one.get();
        }

        // No thread is working and none will come, so a remaining item would never be handled.
        assertThat(handled).hasSize(200_000);
    }

    private static void bringMany(SerialQueue<Integer> queue) {
        for (int item = 0; item < 50_000; item++) {
            queue.add(item);
            queue.work();
        }
    }
}
