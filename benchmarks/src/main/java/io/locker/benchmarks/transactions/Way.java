package io.locker.benchmarks.transactions;

import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** A way to lock accounts and change them, which makes a row of the table. */
@FunctionalInterface
interface Way {
    /** Makes calls for a time, and at least one on each thread. */
    Calls run(Shape shape, Duration time) throws Exception;

    record Calls(long count, long nanos) {
        static Calls parse(String line) throws IOException {
            if (!line.matches("\\d+ \\d+")) {
                throw new IOException("A program has not reported its calls. answer=" + line);
            }
            String[] words = line.split(" ", -1);
            return new Calls(Long.parseLong(words[0]), Long.parseLong(words[1]));
        }

        double rate() {
            return count * 1e9 / nanos;
        }
    }

    /** One call in this process. */
    @FunctionalInterface
    interface Call {
        void change(List<Integer> accounts) throws Exception;
    }

    static Way repeating(Call call) {
        return (shape, time) -> {
            long start = System.nanoTime();
            Callable<Long> caller = () -> {
                long calls = 0;
                do {
                    call.change(shape.pick());
                    calls++;
                } while (System.nanoTime() - start < time.toNanos());
                return calls;
            };
            try (ExecutorService threads = Executors.newFixedThreadPool(shape.threads)) {
                long calls = 0;
                for (Future<Long> each : threads.invokeAll(Collections.nCopies(shape.threads, caller))) {
                    calls += each.get();
                }
                return new Calls(calls, System.nanoTime() - start);
            }
        };
    }
}
