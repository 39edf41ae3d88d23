package io.locker.benchmarks.peers;

import io.locker.Locker;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.benchmarks.lab.Report;
import io.locker.benchmarks.lab.Samples;
import io.locker.testkit.Await;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;

/** How long another client takes to get a lock: one that is free, one that is kept, and one that is handed over. */
final class RecallLatency {

    static final List<String> HEAD = List.of("backend", "free, p50 ms", "kept", "hand-over");

    private RecallLatency() {}

    static List<String> row(String backend, Locker keeper, Locker other, int count) throws Exception {
        LongStream.Builder free = LongStream.builder();
        LongStream.Builder kept = LongStream.builder();
        LongStream.Builder handedOver = LongStream.builder();
        for (int i = 0; i < count; i++) {
            String name = "recall/" + i;
            keep(keeper.lock(name));
            kept.add(acquire(other.lock(name)));
            free.add(acquire(other.lock(name)));
            handedOver.add(handOver(keeper.lock(name), other.lock(name)));
        }
        return List.of(backend, median(free), median(kept), median(handedOver));
    }

    private static void keep(DistributedLock lock) throws InterruptedException {
        long begin = System.nanoTime();
        boolean kept = false;
        while (!kept) {
            try (Hold hold = lock.acquire()) {
                kept = hold.token().handOver() > 0;
            }
            Await.inTime(begin, Await.EVENTUALLY, "the client keeps the lock");
        }
    }

    private static long acquire(DistributedLock lock) throws InterruptedException {
        long begin = System.nanoTime();
        Hold hold = lock.acquire();
        long took = System.nanoTime() - begin;
        hold.close();
        return took;
    }

    private static long handOver(DistributedLock from, DistributedLock to) throws Exception {
        Hold hold = from.acquire();
        CompletableFuture<Hold> turn = to.acquireAsync();
        Await.until("the other waits", () -> !to.inspect().waiters().isEmpty());
        CompletableFuture<Long> arrived = turn.thenApply(next -> System.nanoTime());
        long begin = System.nanoTime();
        hold.close();
        turn.get().close();
        return arrived.get() - begin;
    }

    private static String median(LongStream.Builder nanos) {
        return Report.millis(Samples.of(nanos.build()).median());
    }
}
