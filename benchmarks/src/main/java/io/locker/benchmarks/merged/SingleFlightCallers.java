package io.locker.benchmarks.merged;

import io.locker.Locker;
import io.locker.api.LockInfo;
import io.locker.api.SingleFlight;
import io.locker.benchmarks.lab.ChildState;
import io.locker.benchmarks.lab.Command;
import io.locker.benchmarks.lab.Samples;
import io.locker.testkit.Await;
import java.io.Serializable;
import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;

/**
 * The threads of one process that ask for the same computation. Its result is the moment at which it ended, by the
 * monotonic clock that the processes of a Linux machine share, so each caller knows how much later it heard.
 */
record SingleFlightCallers(int callers, Duration computing) implements Command<SingleFlightCallers.Flight> {
    private static final int ROUND_TRIPS = 5;

    /** The reads must not disturb the callers of other processes. */
    private static final Duration QUIET = Duration.ofMillis(100);

    /** How late one caller got the result: after the end of the computation, and beyond its length. */
    private record Delays(long afterTheEnd, long beyondTheLength) {}

    /**
     * The computations that ran in this process, the longest delay of a result, a round trip, and the longest wait
     * beyond the length of the computation. Times are in nanoseconds.
     */
    record Flight(int computations, long delay, long roundTrip, long extraWait) implements Serializable {}

    @Override
    public Flight run(ChildState state) throws Exception {
        Locker locker = state.get(Locker.class, "");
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
        for (Future<Delays> one : state.threads().invokeAll(Collections.nCopies(callers, caller))) {
            delay = Math.max(delay, one.get().afterTheEnd());
            wait = Math.max(wait, one.get().beyondTheLength());
        }
        Await.letPass(QUIET);
        long roundTrip = Samples.of(LongStream.generate(() -> roundTrip(locker)).limit(ROUND_TRIPS))
                .median();
        return new Flight(computations.get(), delay, roundTrip, wait);
    }

    private static long roundTrip(Locker locker) {
        long begin = System.nanoTime();
        LockInfo _ = locker.lock("unused").inspect();
        return System.nanoTime() - begin;
    }
}
