package io.locker.benchmarks;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.benchmarks.lab.Report;
import io.locker.benchmarks.lab.Rounds;
import io.locker.benchmarks.lab.Samples;
import io.locker.benchmarks.lab.Settings;
import io.locker.benchmarks.lab.Trial;
import io.locker.testsupport.server.KafkaLaunchConfig;
import io.locker.testsupport.server.RabbitLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;

/**
 * Acquires, releases and hand-overs on a log, against the way of a bare message through the same server. All take turns
 * in short rounds, so that what disturbs one disturbs all.
 */
final class LogOverheadTrial implements Trial {
    private static final String LOCK = "orders/42";

    private final ServerSetup place;
    private final int rounds;
    private final int warmup;
    private final int cycles;

    /**
     * Where the logs are.
     *
     * @param kind the server
     * @param suffix what the address of locks has behind that of the server
     * @param bare a log of that server without locks
     */
    private record ServerSetup(ServerLaunchConfig kind, String suffix, Opening bare) {}

    /** Opens a log without locks. */
    private interface Opening {
        LogBaseline at(String url) throws Exception;
    }

    /** What is measured: one cycle, which returns how long it took, in nanoseconds. */
    private interface Cycle {
        long run() throws Exception;
    }

    private record Variant(String name, Cycle cycle) {}

    private LogOverheadTrial(Settings settings, ServerSetup place) {
        this.place = place;
        rounds = settings.number("rounds", 20);
        warmup = settings.number("warmup", 10);
        cycles = settings.number("cycles", 200);
        settings.directory();
    }

    /** On a stream of RabbitMQ. */
    static LogOverheadTrial ofStream(Settings settings) {
        return new LogOverheadTrial(settings, new ServerSetup(RabbitLaunchConfig.PLAIN, "", RabbitStreamBaseline::at));
    }

    /** On a topic of Kafka. */
    static LogOverheadTrial ofTopic(Settings settings) {
        return new LogOverheadTrial(
                settings,
                new ServerSetup(KafkaLaunchConfig.PLAIN, "/locker?replication=1&partitions=1", KafkaTopicBaseline::at));
    }

    @Override
    public void run(Report report) throws Exception {
        try (TestServer server = TestServers.own(place.kind);
                LogBaseline bare = place.bare.at(server.url());
                Locker one = Locker.open(server.url() + place.suffix);
                Locker other = Locker.open(server.url() + place.suffix)) {
            report.note("Broker: " + TestServers.table());
            report.note(rounds + " rounds of " + cycles + " cycles each, after " + warmup + " rounds of warm-up.");
            List<Variant> variants = List.of(
                    new Variant("a message, confirmed and consumed", () -> timed(bare)),
                    new Variant("an acquire", () -> acquire(one)),
                    new Variant("a hand-over to another client", () -> handOver(one, other)));
            tell(report, Rounds.alternate(variants, warmup, rounds, variant -> turn(variant.cycle)));
        }
    }

    private Samples turn(Cycle cycle) throws Exception {
        LongStream.Builder nanos = LongStream.builder();
        for (int i = 0; i < cycles; i++) {
            nanos.add(cycle.run());
        }
        return Samples.of(nanos.build());
    }

    private static long timed(LogBaseline bare) throws Exception {
        long begin = System.nanoTime();
        bare.roundTrip();
        return System.nanoTime() - begin;
    }

    private static long acquire(Locker locker) throws InterruptedException {
        long begin = System.nanoTime();
        Hold hold = locker.lock(LOCK).acquire();
        long took = System.nanoTime() - begin;
        hold.release();
        return took;
    }

    private static long handOver(Locker one, Locker other) throws Exception {
        Hold hold = one.lock(LOCK).acquire();
        CompletableFuture<Hold> turn = other.lock(LOCK).acquireAsync();
        while (other.lock(LOCK).inspect().waiters().isEmpty()) {
            Thread.onSpinWait();
        }
        CompletableFuture<Long> arrived = turn.thenApply(next -> System.nanoTime());
        long begin = System.nanoTime();
        hold.release();
        long took = arrived.get() - begin;
        turn.get().release();
        return took;
    }

    /** Compares all variants with the first. */
    private static void tell(Report report, Map<Variant, List<Samples>> results) {
        Samples bare = Samples.pool(results.values().iterator().next(), turn -> turn);
        List<List<String>> rows = new ArrayList<>();
        results.forEach((variant, turns) -> {
            Samples all = Samples.pool(turns, turn -> turn);
            rows.add(List.of(
                    variant.name,
                    Report.micros(all.median()),
                    Report.micros(all.percentile(99)),
                    Report.ratio((double) all.median() / bare.median())));
            report.keep(variant.name, all.toList());
        });
        report.table(List.of("", "p50 us", "p99 us", "p50 against a message"), rows);
    }
}
