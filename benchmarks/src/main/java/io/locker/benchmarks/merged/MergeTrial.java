package io.locker.benchmarks.merged;

import static java.util.Objects.requireNonNull;

import io.locker.benchmarks.clients.SqlConnections;
import io.locker.benchmarks.cluster.Cluster;
import io.locker.benchmarks.cluster.ComparedService;
import io.locker.benchmarks.lab.Answer;
import io.locker.benchmarks.lab.ChildProcess;
import io.locker.benchmarks.lab.Command;
import io.locker.benchmarks.lab.DelayProxy;
import io.locker.benchmarks.lab.MedianAndRange;
import io.locker.benchmarks.lab.Report;
import io.locker.benchmarks.lab.Rounds;
import io.locker.benchmarks.lab.Samples;
import io.locker.benchmarks.lab.Settings;
import io.locker.benchmarks.lab.Trial;
import io.locker.benchmarks.merged.Increments.Way;
import io.locker.benchmarks.merged.SingleFlightCallers.Flight;
import io.locker.guards.jdbc.JdbcMergeGuard;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.io.Serializable;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.LongStream;

/**
 * Callers in up to four processes add 1 to one row in PostgreSQL: each under a lock, and merged. Both check the token
 * in the transaction, and the sum has to be exact. Then 200 callers ask for one computation.
 */
public final class MergeTrial implements Trial {
    private static final int PROCESSES = 4;
    private static final int FLIGHT_CALLERS = 200;
    private static final Duration COMPUTATION = Duration.ofMillis(300);

    /** The optimizing compilers of four JVMs would keep a small machine busy for longer than the rounds last. */
    private static final List<String> JVM = List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");

    private final List<String> places;
    private final List<Integer> callers;
    private final int rounds;
    private final Duration warmup;
    private final Duration time;
    private final int flights;
    private final int kills;
    private final int flushMicros;
    private final Duration latency;
    private final Path results;
    private final ThroughputPlot plot;

    /**
     * Reads the settings.
     *
     * @param settings what was given
     */
    public MergeTrial(Settings settings) {
        places = settings.choices("places", "postgresql,redis,locker", List.of("postgresql", "redis", "locker"));
        callers = settings.list("callers", "1,4,16,64", Integer::valueOf);
        rounds = settings.number("rounds", 3);
        warmup = settings.seconds("warmup", 8);
        time = settings.seconds("seconds", 1);
        flights = settings.number("flights", 15);
        kills = settings.number("kills", 3);
        flushMicros = settings.number("flush-micros", 0);
        latency = Duration.ofMillis(settings.number("latency", 100));
        results = settings.results();
        plot = new ThroughputPlot(callers);
        settings.directory();
    }

    @Override
    public void run(Report report) throws Exception {
        // PostgreSQL sleeps for the delay before each flush, which stands for a slower disk.
        PostgresLaunchConfig disk =
                PostgresLaunchConfig.PLAIN.with("fsync=on", "commit_siblings=0", "commit_delay=" + flushMicros);
        try (TestServer database = TestServers.own(disk)) {
            String row = SqlConnections.jdbc(database.url());
            prepare(row);
            for (String place : places) {
                if (place.equals("redis")) {
                    try (TestServer redis = TestServers.own(RedisLaunchConfig.PLAIN)) {
                        run(place, redis.url(), row, report);
                    }
                } else if (place.equals("locker")) {
                    try (Cluster node = ComparedService.LOCKER.start(1, List.of())) {
                        run(place, "locker://" + node.address(), row, report);
                    }
                } else {
                    run(place, database.url(), row, report);
                }
            }
        }
        Files.writeString(Files.createDirectories(results).resolve("merge.svg"), plot.svg());
    }

    private void run(String place, String locks, String row, Report report) throws Exception {
        report.note("Locks in " + place + ", the row in PostgreSQL, which forces every commit to its disk.");
        Increments.Open open = new Increments.Open(locks, place, row);
        withProcesses(open, processes -> {
            Rounds.alternate(
                    List.of(Way.values()),
                    2,
                    0,
                    way -> measure(processes, way, 4 * PROCESSES, row, warmup.dividedBy(4)));
            compare(place, processes, row, report);
            measureFlights(place + " flights", processes, report);
            for (int seed = 0; seed < kills; seed++) {
                mergeBesideDyingHolder(processes, new Increments.DieInTurn(open, seed));
            }
            report.note("The sum is exact after " + kills + " holders have died in their turn.");
        });
        measureDistantFlights(place, locks, row, report);
    }

    private interface Measurement {
        void run(List<ChildProcess> processes) throws Exception;
    }

    private static void withProcesses(Increments.Open open, Measurement measurement) throws Exception {
        List<ChildProcess> processes = new ArrayList<>();
        try {
            for (int i = 0; i < PROCESSES; i++) {
                processes.add(ChildProcess.start(JVM));
            }
            spread(processes, PROCESSES, one -> open);
            measurement.run(processes);
        } finally {
            processes.forEach(ChildProcess::close);
        }
    }

    private void compare(String place, List<ChildProcess> processes, String row, Report report) throws Exception {
        List<List<String>> table = new ArrayList<>();
        List<Double> lockedMedians = new ArrayList<>();
        List<Double> mergedMedians = new ArrayList<>();
        for (int count : callers) {
            Map<Way, List<Double>> rates = Rounds.alternate(
                    List.of(Way.values()), 0, rounds, way -> measure(processes, way, count, row, time));
            List<Double> locked = requireNonNull(rates.get(Way.LOCKED));
            List<Double> merged = requireNonNull(rates.get(Way.MERGED));
            report.keep(place + " " + count, Map.of("locked", locked, "merged", merged));
            lockedMedians.add(median(locked));
            mergedMedians.add(median(merged));
            table.add(List.of(
                    Integer.toString(count),
                    Report.rate(median(locked)),
                    Report.rate(median(merged)),
                    Report.ratio(median(merged) / median(locked))));
        }
        report.table(List.of("callers", "a lock for each, increments/s", "merged, increments/s", "ratio"), table);
        plot.add(place, lockedMedians, mergedMedians);
    }

    private static double median(List<Double> rates) {
        return MedianAndRange.of(rates, rate -> rate).median();
    }

    /** Returns how many increments there were in a second; fails if the sum is not theirs. */
    private static double measure(List<ChildProcess> processes, Way way, int count, String row, Duration time)
            throws Exception {
        long before = sum(row);
        Increments.Count added = spread(processes, count, threads -> new Increments.Add(way, threads, time)).stream()
                .reduce(Increments.Count::plus)
                .orElseThrow();
        if (sum(row) - before != added.all()) {
            throw new IOException("The sum is incorrect. increments=" + added.all() + " sum=" + (sum(row) - before));
        }
        return added.measured() * 1e9 / time.toNanos();
    }

    private void mergeBesideDyingHolder(List<ChildProcess> processes, Increments.DieInTurn death) throws Exception {
        try (ChildProcess holder = ChildProcess.start(JVM)) {
            CompletableFuture<Answer<Boolean>> end = holder.send(death);
            while (!end.isDone()) {
                measure(processes, Way.MERGED, 4 * PROCESSES, death.place().row(), time);
            }
            if (!end.join().failure().equals(ChildProcess.ENDED)
                    || holder.exitCode() != Increments.EXIT_CODE_OF_DEATH) {
                throw new IOException("The holder did not die in its turn. answer=" + end.join());
            }
        }
    }

    /** Measures flights at a distance too, where round trips take longer than the waking of 200 threads. */
    private void measureDistantFlights(String place, String locks, String row, Report report) throws Exception {
        int port = URI.create(locks).getPort();
        try (DelayProxy proxy = new DelayProxy(port, latency)) {
            String distant = locks.replace(":" + port, ":" + proxy.port());
            withProcesses(new Increments.Open(distant, place, row), processes -> {
                fly(processes);
                report.note("The same, with " + latency.toMillis() + " ms more for each round trip.");
                measureFlights(place + " distant flights", processes, report);
            });
        }
    }

    private void measureFlights(String title, List<ChildProcess> processes, Report report) throws IOException {
        List<Flight> all = new ArrayList<>();
        LongStream.Builder delays = LongStream.builder();
        LongStream.Builder waits = LongStream.builder();
        for (int i = 0; i < flights; i++) {
            List<Flight> answers = fly(processes);
            delays.add(answers.stream().mapToLong(Flight::delay).max().orElseThrow());
            waits.add(answers.stream().mapToLong(Flight::extraWait).max().orElseThrow());
            all.addAll(answers);
        }
        Samples delay = Samples.of(delays.build());
        Samples wait = Samples.of(waits.build());
        long computations = all.stream().mapToLong(Flight::computations).sum();
        report.keep(title, Map.of("computations", computations, "delays", delay.toList(), "waits", wait.toList()));
        report.table(
                List.of(
                        "flights",
                        "computations",
                        "last result after, p50 ms",
                        "longest ms",
                        "wait beyond the computation, p50 ms",
                        "a read, ms"),
                List.of(List.of(
                        Integer.toString(flights),
                        Long.toString(computations),
                        Report.millis(delay.median()),
                        Report.millis(delay.max()),
                        Report.millis(wait.median()),
                        Report.millis(Samples.of(all.stream().mapToLong(Flight::roundTrip))
                                .median()))));
    }

    /** Spreads the callers over the processes, and returns each one's result. */
    private static <R extends Serializable> List<R> spread(
            List<ChildProcess> processes, int count, IntFunction<Command<R>> command) throws IOException {
        List<CompletableFuture<Answer<R>>> answers = new ArrayList<>();
        for (int i = 0; i < PROCESSES; i++) {
            answers.add(processes.get(i).send(command.apply((count + PROCESSES - 1 - i) / PROCESSES)));
        }
        List<R> results = new ArrayList<>();
        for (CompletableFuture<Answer<R>> answer : answers) {
            results.add(Answer.await(answer, ChildProcess.PATIENCE).orThrow());
        }
        return results;
    }

    private static List<Flight> fly(List<ChildProcess> processes) throws IOException {
        return spread(processes, FLIGHT_CALLERS, threads -> new SingleFlightCallers(threads, COMPUTATION));
    }

    private static void prepare(String row) throws SQLException {
        try (Connection connection = DriverManager.getConnection(row);
                Statement statement = connection.createStatement()) {
            new JdbcMergeGuard().createTables(connection);
            statement.execute("create table merged_row (sum bigint not null)");
            statement.execute("insert into merged_row values (0)");
        }
    }

    private static long sum(String row) throws SQLException {
        try (Connection connection = DriverManager.getConnection(row)) {
            return Increments.read(connection);
        }
    }
}
