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
    private static final int ROUND_TRIPS = 5;

    /** The reads must not disturb the callers of other processes. */
    private static final Duration QUIET = Duration.ofMillis(100);

    private SingleFlightCallers() {}

    /** How late one caller got the result: after the end of the computation, and beyond its length. */
    private record Delays(long afterTheEnd, long beyondTheLength) {}

    /**
     * Returns how many computations ran here, the longest delay of a result, a round trip, and the longest wait beyond
     * the length of the computation. Times are in nanoseconds.
     */
    static String ask(Locker locker, ExecutorService threads, int callers, Duration computing) throws Exception {
        SingleFlight<String> flight = locker.singleFlight("flight");
        AtomicInteger computations = new AtomicInteger();
        Callable<Delays> caller = () -> {
            long asked = System.nanoTime();
            long ended = Long.parseLong(flight.get(() -> {
                computations.incrementAndGet();
                Await.letPass(computing);
                return Long.toString(System.nanoTime());
            }));
            long now = System.nanoTime();
            return new Delays(now - ended, now - asked - computing.toNanos());
        };
        long delay = 0;
        long wait = 0;
        for (Future<Delays> one : threads.invokeAll(Collections.nCopies(callers, caller))) {
            delay = Math.max(delay, one.get().afterTheEnd());
            wait = Math.max(wait, one.get().beyondTheLength());
        }
        Await.letPass(QUIET);
        long roundTrip = Samples.of(LongStream.generate(() -> roundTrip(locker)).limit(ROUND_TRIPS))
                .median();
        return computations + " " + delay + " " + roundTrip + " " + wait;
    }

    private static long roundTrip(Locker locker) {
        long begin = System.nanoTime();
        LockInfo unused = locker.lock("unused").inspect();
        return System.nanoTime() - begin;
    }
}
