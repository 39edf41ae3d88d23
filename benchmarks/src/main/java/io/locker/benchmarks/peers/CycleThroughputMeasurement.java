package io.locker.benchmarks.peers;

import io.locker.benchmarks.lab.BenchmarkedLock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Counts the cycles of threads in this process. It keeps no record of each, which would cost more than a kept lock. */
final class CycleThroughputMeasurement {

    /** So many longs lie between the counters of two locks, to keep them in different cache lines. */
    private static final int STRIDE = 16;

    private CycleThroughputMeasurement() {}

    /** The locks of one contestant. */
    interface LockSource {
        BenchmarkedLock lock(String name) throws Exception;
    }

    /** Cycles per second, and those of the slowest thread divided by those of the fastest. */
    record Result(double eachSecond, double fairness) {}

    static Result run(LockSource locks, ContentionShape shape, Duration time) throws Exception {
        long[] guarded = new long[shape.locks() * STRIDE];
        long begin = System.nanoTime();
        long end = begin + time.toNanos();
        List<Callable<Long>> threads = new ArrayList<>();
        for (int i = 0; i < shape.threads(); i++) {
            int lock = i % shape.locks();
            BenchmarkedLock section = locks.lock("cycles-" + begin + "-" + lock);
            threads.add(() -> cycle(section, guarded, lock * STRIDE, end));
        }
        LongSummaryStatistics cycles = new LongSummaryStatistics();
        ExecutorService pool = Executors.newFixedThreadPool(shape.threads());
        try {
            for (Future<Long> thread : pool.invokeAll(threads)) {
                cycles.accept(thread.get());
            }
        } finally {
            pool.shutdown();
        }
        if (Arrays.stream(guarded).sum() != cycles.getSum()) {
            throw new IllegalStateException("Two holders had the lock at once; the results are invalid.");
        }
        return new Result(
                cycles.getSum() * 1e9 / (System.nanoTime() - begin), (double) cycles.getMin() / cycles.getMax());
    }

    private static long cycle(BenchmarkedLock section, long[] guarded, int index, long end) throws Exception {
        long cycles = 0;
        do {
            section.enter();
            guarded[index]++;
            section.leave();
            cycles++;
        } while (System.nanoTime() - end < 0);
        return cycles;
    }
}
