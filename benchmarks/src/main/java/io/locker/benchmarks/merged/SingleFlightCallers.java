package io.locker.benchmarks.merged;

import io.locker.Locker;
import io.locker.api.LockInfo;
import io.locker.api.SingleFlight;
import io.locker.benchmarks.lab.Samples;
import io.locker.testkit.Await;
import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;

/**
 * The threads of one process that ask for the same computation. Its result is the moment at which it ended, by the
 * monotonic clock that the processes of a Linux machine share, so each caller knows how much later it heard.
 */
final class SingleFlightCallers {
    private static final int ROUND_TRIPS = 20;

    private SingleFlightCallers() {}

    /** Returns how many computations ran here, the longest delay of a result, and a round trip, in nanoseconds. */
    static String ask(Locker locker, ExecutorService threads, int callers, Duration computing) throws Exception {
        long roundTrip = Samples.of(LongStream.generate(() -> roundTrip(locker)).limit(ROUND_TRIPS))
                .median();
        SingleFlight<String> flight = locker.singleFlight("flight");
        AtomicInteger computations = new AtomicInteger();
        Callable<Long> caller = () -> {
            long ended = Long.parseLong(flight.get(() -> {
                computations.incrementAndGet();
                Await.letPass(computing);
                return Long.toString(System.nanoTime());
            }));
            return System.nanoTime() - ended;
        };
        long longest = 0;
        for (Future<Long> delay : threads.invokeAll(Collections.nCopies(callers, caller))) {
            longest = Math.max(longest, delay.get());
        }
        return computations + " " + longest + " " + roundTrip;
    }

    private static long roundTrip(Locker locker) {
        long begin = System.nanoTime();
        LockInfo unused = locker.lock("unused").inspect();
        return System.nanoTime() - begin;
    }
}
