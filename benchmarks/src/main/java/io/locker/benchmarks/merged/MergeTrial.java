package io.locker.benchmarks.merged;

import io.locker.benchmarks.cluster.Cluster;
import io.locker.benchmarks.cluster.ComparedService;
import io.locker.benchmarks.lab.DelayProxy;
import io.locker.benchmarks.lab.JavaProcess;
import io.locker.benchmarks.lab.Report;
import io.locker.benchmarks.lab.Samples;
import io.locker.benchmarks.lab.Settings;
import io.locker.benchmarks.lab.Trial;
import io.locker.guards.jdbc.JdbcMergeGuard;
import io.locker.testkit.server.PostgresLaunchConfig;
import io.locker.testkit.server.RedisLaunchConfig;
import io.locker.testkit.server.TestServer;
import io.locker.testkit.server.TestServers;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.LongStream;

/**
 * Callers in up to four processes add 1 to one row in PostgreSQL: each under a lock, and merged. Both check the token
 * in the transaction, and the sum has to be exact. Then 200 callers ask for one computation.
 */
public final class MergeTrial implements Trial {
    private static final int PROCESSES = 4;
    private static final int FLIGHT_CALLERS = 200;
    private static final int COMPUTATION_MILLIS = 300;

    /** The optimizing compilers of four JVMs would keep a small machine busy for longer than the rounds last. */
    private static final List<String> JVM = List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");

    private final List<Place> places;
    private final List<Integer> callers;
    private final int rounds;
    private final int warmup;
    private final int time;
    private final int flights;
    private final int kills;
    private final int flushMicros;
    private final Duration latency;
    private final Path results;
    private final ThroughputPlot plot;

    /** Where the locks live. */
    private enum Place {
        POSTGRESQL,
        REDIS,
        LOCKER;

        static Place parse(String text) {
            return Arrays.stream(values())
                    .filter(place -> place.title().equals(text))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException(
                            "The backend must be postgresql, redis or locker. places=" + text));
        }

        String title() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * Reads the settings.
     *
     * @param settings what was given
     */
    public MergeTrial(Settings settings) {
        places = Arrays.stream(
                        settings.text("places", "postgresql,redis,locker").split(",", -1))
                .map(Place::parse)
                .toList();
        callers = Arrays.stream(settings.text("callers", "1,4,16,64").split(",", -1))
                .map(Integer::valueOf)
                .toList();
        rounds = settings.number("rounds", 3);
        warmup = settings.number("warmup", 8) * 1_000;
        time = settings.number("seconds", 1) * 1_000;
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
            String row = jdbc(database.url());
            prepare(row);
            for (Place place : places) {
                if (place == Place.REDIS) {
                    try (TestServer redis = TestServers.own(RedisLaunchConfig.PLAIN)) {
                        run(place, redis.url(), row, report);
                    }
                } else if (place == Place.LOCKER) {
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

    private void run(Place place, String locks, String row, Report report) throws Exception {
        report.note("Locks in " + place.title() + ", the row in PostgreSQL, which forces every commit to its disk.");
        withProcesses(List.of(locks, place.title(), row), processes -> {
            for (String way : List.of("locked", "merged", "locked", "merged")) {
                List<long[]> unused = round(processes, way, 4 * PROCESSES, warmup / 4);
            }
            compare(place, processes, row, report);
            measureFlights(place.title() + " flights", processes, report);
            for (int seed = 0; seed < kills; seed++) {
                mergeBesideDyingHolder(processes, List.of(locks, place.title(), row, "" + seed), row);
            }
            report.note("The sum is exact after " + kills + " holders have died in their turn.");
        });
        measureDistantFlights(place, locks, row, report);
    }

    private interface Measurement {
        void run(List<JavaProcess> processes) throws Exception;
    }

    private static void withProcesses(List<String> args, Measurement measurement) throws Exception {
        List<JavaProcess> processes = new ArrayList<>();
        try {
            for (int i = 0; i < PROCESSES; i++) {
                processes.add(JavaProcess.start(JVM, IncrementProcess.class, args));
            }
            for (JavaProcess process : processes) {
                process.awaitLine(IncrementProcess.READY);
            }
            measurement.run(processes);
        } finally {
            processes.forEach(JavaProcess::close);
        }
    }

    private void compare(Place place, List<JavaProcess> processes, String row, Report report) throws Exception {
        List<List<String>> table = new ArrayList<>();
        List<Double> lockedMedians = new ArrayList<>();
        List<Double> mergedMedians = new ArrayList<>();
        for (int count : callers) {
            List<Double> locked = new ArrayList<>();
            List<Double> merged = new ArrayList<>();
            for (int round = 0; round < rounds; round++) {
                locked.add(measure(processes, "locked", count, row));
                merged.add(measure(processes, "merged", count, row));
            }
            report.keep(place.title() + " " + count, Map.of("locked", locked, "merged", merged));
            lockedMedians.add(median(locked));
            mergedMedians.add(median(merged));
            table.add(List.of(
                    Integer.toString(count),
                    Report.rate(median(locked)),
                    Report.rate(median(merged)),
                    Report.ratio(median(merged) / median(locked))));
        }
        report.table(List.of("callers", "a lock for each, increments/s", "merged, increments/s", "ratio"), table);
        plot.add(place.title(), lockedMedians, mergedMedians);
    }

    private static double median(List<Double> rates) {
        return rates.stream().sorted().toList().get(rates.size() / 2);
    }

    /** Returns how many increments there were in a second; fails if the sum is not theirs. */
    private double measure(List<JavaProcess> processes, String way, int count, String row) throws Exception {
        long before = sum(row);
        List<long[]> answers = round(processes, way, count, time);
        long all = column(answers, 0).sum();
        if (sum(row) - before != all) {
            throw new IOException("The sum is incorrect. increments=" + all + " sum=" + (sum(row) - before));
        }
        return column(answers, 1).sum() * 1_000.0 / time;
    }

    private void mergeBesideDyingHolder(List<JavaProcess> processes, List<String> args, String row) throws Exception {
        try (JavaProcess holder = JavaProcess.start(JVM, DyingHolderProcess.class, args)) {
            while (holder.isAlive()) {
                double unused = measure(processes, "merged", 4 * PROCESSES, row);
            }
            holder.awaitLine(DyingHolderProcess.DYING);
        }
    }

    /** Measures flights at a distance too, where round trips take longer than the waking of 200 threads. */
    private void measureDistantFlights(Place place, String locks, String row, Report report) throws Exception {
        int port = URI.create(locks).getPort();
        try (DelayProxy proxy = new DelayProxy(port, latency)) {
            String distant = locks.replace(":" + port, ":" + proxy.port());
            withProcesses(List.of(distant, place.title(), row), processes -> {
                List<long[]> unused = round(processes, "flight", FLIGHT_CALLERS, COMPUTATION_MILLIS);
                report.note("The same, with " + latency.toMillis() + " ms more for each round trip.");
                measureFlights(place.title() + " distant flights", processes, report);
            });
        }
    }

    private void measureFlights(String title, List<JavaProcess> processes, Report report) throws IOException {
        List<long[]> all = new ArrayList<>();
        LongStream.Builder delays = LongStream.builder();
        LongStream.Builder waits = LongStream.builder();
        for (int i = 0; i < flights; i++) {
            List<long[]> answers = round(processes, "flight", FLIGHT_CALLERS, COMPUTATION_MILLIS);
            delays.add(column(answers, 1).max().orElseThrow());
            waits.add(column(answers, 3).max().orElseThrow());
            all.addAll(answers);
        }
        Samples delay = Samples.of(delays.build());
        Samples wait = Samples.of(waits.build());
        long computations = column(all, 0).sum();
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
                        Report.millis(Samples.of(column(all, 2)).median()))));
    }

    /** Spreads the callers over the processes, and returns the numbers that each process answers with. */
    private static List<long[]> round(List<JavaProcess> processes, String way, int count, int millis)
            throws IOException {
        for (int i = 0; i < PROCESSES; i++) {
            processes.get(i).tell(way + " " + (count + PROCESSES - 1 - i) / PROCESSES + " " + millis);
        }
        List<long[]> answers = new ArrayList<>();
        for (JavaProcess process : processes) {
            answers.add(Arrays.stream(process.hear().split(" ", -1))
                    .mapToLong(Long::parseLong)
                    .toArray());
        }
        return answers;
    }

    private static LongStream column(List<long[]> answers, int index) {
        return answers.stream().mapToLong(answer -> answer[index]);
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
            return IncrementProcess.read(connection);
        }
    }

    private static String jdbc(String address) {
        URI uri = URI.create(address);
        return "jdbc:postgresql://" + uri.getHost() + ":" + uri.getPort() + uri.getPath() + "?user="
                + uri.getUserInfo().split(":", 2)[0];
    }
}
