package io.locker.benchmarks.guard;

import io.locker.benchmarks.clients.SqlConnections;
import io.locker.benchmarks.guard.GuardVersion.Transaction;
import io.locker.benchmarks.lab.Report;
import io.locker.benchmarks.lab.Samples;
import io.locker.benchmarks.lab.ScratchDirectory;
import io.locker.benchmarks.lab.Settings;
import io.locker.benchmarks.lab.Trial;
import io.locker.testsupport.server.MariaDbLaunchConfig;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Times an uncontended check and its commit, in this version and in a baseline. The two take short turns on one
 * connection, so that other load on the machine affects both alike. No commit waits for a disk.
 *
 * <p>The method:
 *
 * <ul>
 *   <li>The two versions take turns of five transactions on one connection, and the fastest of each turn counts.
 *       Without {@code --baseline}, this version is compared with itself, which shows the noise.
 *   <li>No commit waits for a disk, and all checks use one hold, so the guard's own cost shows as clearly as possible.
 *   <li>The optimizing compiler is turned off with {@code -XX:TieredStopAtLevel=1}, because it needs several seconds
 *       for each case. To include it, omit the JVM's option and add {@code --warmup-millis=5000}.
 *   <li>{@code --databases=h2,sqlite} selects databases. {@code --wait-millis=500} gives the hold a wait time below the
 *       lock timeouts of H2 and SQLite, so that each check has to shorten them.
 * </ul>
 */
public final class GuardTrial implements Trial {
    private static final List<String> DATABASES = List.of("postgresql", "mariadb", "h2", "sqlite", "hsqldb", "derby");
    private static final int TRANSACTIONS_PER_TURN = 5;

    private final List<String> databases;
    private final Optional<Path> checkout;
    private final Duration warmup;
    private final Duration time;
    private final Duration waitTime;
    private final Path directory;
    private final List<List<String>> rows = new ArrayList<>();

    /**
     * Reads the settings.
     *
     * @param settings what was given
     */
    public GuardTrial(Settings settings) {
        databases = settings.choices("databases", String.join(",", DATABASES), DATABASES);
        checkout = settings.optional("baseline").map(Path::of);
        warmup = Duration.ofMillis(settings.number("warmup-millis", 800));
        time = Duration.ofMillis(settings.number("millis", 800));
        waitTime = Duration.ofMillis(settings.number("wait-millis", 10_000));
        directory = settings.directory();
    }

    private record Versions(GuardVersion baseline, GuardVersion current) {}

    @Override
    public void run(Report report) throws Exception {
        try (GuardVersion baseline = checkout.isPresent() ? GuardVersion.in(checkout.get()) : GuardVersion.current();
                GuardVersion current = GuardVersion.current()) {
            for (String database : databases) {
                compareOn(database, new Versions(baseline, current), report);
            }
        }
        report.table(List.of("Case", "Baseline (us)", "This version (us)", "Median ratio", "Rounds"), rows);
    }

    private void compareOn(String database, Versions versions, Report report) throws Exception {
        if (database.equals("postgresql") || database.equals("mariadb")) {
            ServerLaunchConfig config = database.equals("postgresql")
                    ? PostgresLaunchConfig.PLAIN
                    : new MariaDbLaunchConfig("--innodb-flush-log-at-trx-commit=0");
            try (TestServer server = TestServers.own(config)) {
                compareAt(SqlConnections.jdbc(server.url()), database, versions, report);
            }
            return;
        }
        try (ScratchDirectory scratch = ScratchDirectory.in(directory)) {
            compareAt(embeddedUrl(database, scratch.path()), database, versions, report);
        }
    }

    private String embeddedUrl(String database, Path scratch) {
        return switch (database) {
            case "sqlite" -> "jdbc:sqlite:" + scratch.resolve("guard.db") + "?journal_mode=WAL&synchronous=OFF";
            case "derby" -> {
                System.setProperty(
                        "derby.stream.error.file",
                        directory.resolve("derby.log").toString());
                yield "jdbc:derby:memory:" + scratch.getFileName() + ";create=true";
            }
            default -> "jdbc:" + database + ":mem:" + scratch.getFileName();
        };
    }

    private void compareAt(String url, String database, Versions versions, Report report) throws Exception {
        for (String row : List.of("known", "new")) {
            boolean adds = row.equals("new");
            try (Connection connection = DriverManager.getConnection(url);
                    Transaction baseline = versions.baseline().open(connection, "guard_a_" + row, adds, waitTime);
                    Transaction current = versions.current().open(connection, "guard_b_" + row, adds, waitTime)) {
                List<Round> _ = alternate(baseline, current, warmup);
                List<Round> rounds = alternate(baseline, current, time);
                rows.add(summarize(database + ", " + row + " row", rounds, report));
            }
        }
    }

    private static List<String> summarize(String name, List<Round> rounds, Report report) {
        Samples baseline = Samples.of(rounds.stream().mapToLong(Round::baseline));
        Samples current = Samples.of(rounds.stream().mapToLong(Round::current));
        double ratio = rounds.stream().mapToDouble(Round::ratio).sorted().toArray()[rounds.size() / 2];
        report.keep(name, Map.of("baseline", baseline.percentiles(), "current", current.percentiles(), "ratio", ratio));
        return List.of(
                name,
                Report.micros(baseline.median()),
                Report.micros(current.median()),
                Report.ratio(ratio),
                Integer.toString(rounds.size()));
    }

    /** The fastest transaction of one turn of each version, in nanoseconds. */
    private record Round(long baseline, long current) {
        double ratio() {
            return (double) current / baseline;
        }
    }

    private static List<Round> alternate(Transaction baseline, Transaction current, Duration duration)
            throws Exception {
        List<Round> rounds = new ArrayList<>();
        long end = System.nanoTime() + duration.toNanos();
        do {
            rounds.add(new Round(takeTurn(baseline), takeTurn(current)));
        } while (System.nanoTime() - end < 0);
        return rounds;
    }

    private static long takeTurn(Transaction transaction) throws Exception {
        long fastest = Long.MAX_VALUE;
        for (int done = 0; done < TRANSACTIONS_PER_TURN; done++) {
            fastest = Math.min(fastest, transaction.time());
        }
        return fastest;
    }
}
