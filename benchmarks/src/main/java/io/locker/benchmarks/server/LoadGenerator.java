package io.locker.benchmarks.server;

import io.locker.benchmarks.lab.BenchmarkedLock;
import io.locker.benchmarks.lab.Samples;
import io.locker.benchmarks.server.RoundResult.Latency;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Takes and gives back locks, so many at a time. */
final class LoadGenerator {
    private static final int ENDS_WITHIN_SECONDS = 60;

    private LoadGenerator() {}

    /**
     * How much.
     *
     * @param outstanding how many at a time
     * @param nanos for how long
     */
    record Shape(int outstanding, long nanos) {}

    /**
     * Runs for a while, on different names. One alone is a thread that waits for each answer, whatever the client is
     * able to do.
     */
    static RoundResult run(ComparedLockClient locks, String prefix, Shape shape) throws Exception {
        long begin = System.nanoTime();
        List<LockCycleTimer> slots = new ArrayList<>();
        for (int i = 0; i < shape.outstanding(); i++) {
            slots.add(new LockCycleTimer(prefix + "-slot-" + i, begin + shape.nanos()));
        }
        if (shape.outstanding() > 1 && locks instanceof AsyncLocks pipeline) {
            new Piped(pipeline, slots).run();
        } else {
            threads(slot -> locks.section(slot.name()), slots);
        }
        return result(slots, shape);
    }

    /** Runs for a while, with threads that all want the same lock. */
    static RoundResult contend(ComparedLockClient locks, String name, Shape shape) throws Exception {
        Queue<BenchmarkedLock> sections = new ConcurrentLinkedQueue<>();
        for (int i = 0; i < shape.outstanding(); i++) {
            sections.add(locks.contendedSection(name));
        }
        long end = System.nanoTime() + shape.nanos();
        List<LockCycleTimer> slots = Stream.generate(() -> new LockCycleTimer(name, end))
                .limit(shape.outstanding())
                .toList();
        threads(slot -> sections.remove(), slots);
        return result(slots, shape);
    }

    private static RoundResult result(List<LockCycleTimer> slots, Shape shape) {
        Samples acquires = Samples.of(slots.stream().flatMapToLong(LockCycleTimer::acquires));
        Samples cycles = Samples.of(slots.stream().flatMapToLong(LockCycleTimer::cycles));
        return new RoundResult(cycles.count(), shape.nanos(), Latency.of(acquires), Latency.of(cycles));
    }

    private static void threads(Function<LockCycleTimer, BenchmarkedLock> sections, List<LockCycleTimer> slots)
            throws Exception {
        ExecutorService pool = Executors.newFixedThreadPool(slots.size());
        try {
            List<Callable<Boolean>> tasks = new ArrayList<>();
            slots.forEach(slot -> tasks.add(() -> cycles(sections.apply(slot), slot)));
            for (Future<Boolean> task : pool.invokeAll(tasks)) {
                boolean unused = task.get();
            }
        } finally {
            pool.shutdownNow();
        }
    }

    private static boolean cycles(BenchmarkedLock section, LockCycleTimer slot) throws Exception {
        boolean again = true;
        while (again) {
            slot.ask();
            section.enter();
            slot.granted();
            section.leave();
            again = slot.released();
        }
        return true;
    }

    /** All of them on the threads of the client. */
    private static final class Piped {
        private final AsyncLocks pipeline;
        private final List<LockCycleTimer> slots;
        private final CountDownLatch left;
        private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

        Piped(AsyncLocks pipeline, List<LockCycleTimer> slots) {
            this.pipeline = pipeline;
            this.slots = slots;
            left = new CountDownLatch(slots.size());
        }

        void run() throws InterruptedException {
            slots.forEach(this::acquire);
            if (!left.await(ENDS_WITHIN_SECONDS, TimeUnit.SECONDS)) {
                throw new IllegalStateException("Answers are missing. slots=" + left.getCount(), failure.get());
            }
            Throwable why = failure.get();
            if (why != null) {
                throw new IllegalStateException("A request failed; the results are invalid.", why);
            }
        }

        private void acquire(LockCycleTimer slot) {
            slot.ask();
            pipeline.acquire(slot.name(), why -> {
                slot.granted();
                if (fails(why)) {
                    return;
                }
                release(slot);
            });
        }

        private void release(LockCycleTimer slot) {
            pipeline.release(slot.name(), why -> {
                if (fails(why)) {
                    return;
                }
                if (slot.released()) {
                    acquire(slot);
                } else {
                    left.countDown();
                }
            });
        }

        private boolean fails(@Nullable Throwable why) {
            if (why != null) {
                failure.compareAndSet(null, why);
                left.countDown();
            }
            return why != null;
        }
    }
}
