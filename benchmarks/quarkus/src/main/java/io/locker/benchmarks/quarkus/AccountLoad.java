package io.locker.benchmarks.quarkus;

import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;

/** Threads that each change {@code size} of the first accounts, again and again. */
record AccountLoad(boolean guards, int accounts, int size, int threads, long millis) {

    /** Reads the components, which follow the first word. */
    static AccountLoad parse(String[] words) {
        return new AccountLoad(
                Boolean.parseBoolean(words[1]),
                Integer.parseInt(words[2]),
                Integer.parseInt(words[3]),
                Integer.parseInt(words[4]),
                Long.parseLong(words[5]));
    }

    /** Returns the number of calls, and the nanoseconds that they took. */
    String run(Accounts bean) throws InterruptedException, ExecutionException {
        long start = System.nanoTime();
        Callable<Long> caller = () -> {
            long calls = 0;
            do {
                call(bean);
                calls++;
            } while (System.nanoTime() - start < millis * 1_000_000);
            return calls;
        };
        try (ExecutorService pool = Executors.newFixedThreadPool(threads)) {
            long calls = 0;
            for (Future<Long> each : pool.invokeAll(Collections.nCopies(threads, caller))) {
                calls += each.get();
            }
            return calls + " " + (System.nanoTime() - start);
        }
    }

    private void call(Accounts bean) throws SQLException {
        List<Integer> ids = ThreadLocalRandom.current()
                .ints(0, accounts)
                .distinct()
                .limit(size)
                .sorted()
                .boxed()
                .toList();
        if (size == 1 && guards) {
            bean.guardOne(ids.getFirst());
        } else if (size == 1) {
            bean.lockOne(ids.getFirst());
        } else if (guards) {
            bean.guardAll(ids);
        } else {
            bean.lockAll(ids);
        }
    }
}
