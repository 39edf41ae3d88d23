package io.locker.benchmarks.peers;

import io.locker.benchmarks.clients.Competitor;
import io.locker.benchmarks.lab.Report;
import io.locker.benchmarks.lab.Rounds;
import io.locker.benchmarks.lab.ScratchDirectory;
import io.locker.benchmarks.lab.Settings;
import io.locker.benchmarks.lab.SystemDescription;
import io.locker.benchmarks.lab.Trial;
import io.locker.testkit.ChildJvm;
import io.locker.testkit.TestProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.opentest4j.TestAbortedException;

/**
 * Measures the processor time from the start of a JVM to its first lock, for Locker and its peers in turn.
 *
 * <p>The method:
 *
 * <ul>
 *   <li>Each of the {@code --rounds} starts one JVM for each competitor, with Java's defaults or with
 *       {@code --client-options}. An earlier round, which does not count, creates the tables and fills the file cache.
 *   <li>The class path has only the competitor's own jars, because libraries search it for drivers and optional
 *       features. SLF4J discards its log. No connection uses TLS.
 *   <li>The time is that of all threads, with the compilers and the garbage collector. Linux reports it in steps of 10
 *       ms.
 * </ul>
 */
public final class FirstLockTrial implements Trial {
    private static final String ALL = "redis,postgresql,mysql,etcd,zookeeper,locker,h2,kubernetes,mongodb,dynamodb";

    private final List<Entrant> entrants = new ArrayList<>();
    private final int rounds;
    private final List<String> clientOptions;
    private final Optional<Baseline> baseline;
    private final Optional<PerformancePage> page;
    private final EverydayResults results;
    private final Servers servers;
    private final Path directory;

    /** Reads the settings. */
    public FirstLockTrial(Settings settings) {
        rounds = settings.number("rounds", 5);
        clientOptions = settings.words("client-options");
        baseline = settings.optional("baseline").map(Baseline::parse);
        page = settings.optional("page").map(Path::of).map(PerformancePage::openForFirstLock);
        results = page.map(PerformancePage::earlierResults).orElseGet(EverydayResults::new);
        servers = new Servers(settings);
        directory = settings.directory();
        List<Competitor> offered = Comparison.competitors();
        for (Competitor competitor : Competitor.parse(settings.text("peers", ALL), offered, offered)) {
            entrants.add(Entrant.of(competitor));
            if (baseline.isPresent() && Entrant.of(competitor).isLocker()) {
                entrants.add(new Entrant(competitor, true));
            }
        }
    }

    @Override
    public void run(Report report) throws IOException {
        String conditions = conditions();
        List<Entrant> toRepeat = new ArrayList<>();
        try (ScratchDirectory scratch = ScratchDirectory.in(directory)) {
            Path program = Baseline.benchmarkClasses(scratch.path());
            for (List<Entrant> group : EverydayTrial.groups(entrants)) {
                try (servers) {
                    measure(group, program, conditions, report);
                }
                if (group.stream().anyMatch(results::hasFailed)) {
                    toRepeat.addAll(group);
                }
                if (page.isPresent()) {
                    page.get().write(results);
                }
                report.note("Finished: " + EverydayTrial.titles(group));
            }
        }
        report.keep("figures", results.toLines());
        Map<String, String> tables = new EverydayTables(results).ofFirstLock();
        if (baseline.isEmpty()) {
            tables.remove("baseline");
        }
        tables.values().forEach(table -> report.print("\n" + table));
        if (!toRepeat.isEmpty()) {
            throw new IllegalStateException("A competitor failed. Repeat its comparisons with this setting: --peers="
                    + EverydayTrial.titles(toRepeat));
        }
    }

    private String conditions() {
        String options = clientOptions.isEmpty() ? "" : " --client-options='" + String.join(" ", clientOptions) + "'";
        return LocalDateTime.now(ZoneOffset.UTC).truncatedTo(ChronoUnit.SECONDS) + ", " + SystemDescription.describe()
                + " `--rounds=" + rounds + options + "`";
    }

    /** Round 0 does not count, because it creates the tables and fills the file cache. */
    private void measure(List<Entrant> group, Path program, String conditions, Report report) {
        List<Entrant> members = new ArrayList<>(group);
        for (int round = 0; round <= rounds; round++) {
            for (Entrant entrant : Rounds.order(members, round)) {
                try {
                    double millis = startJvm(entrant, program);
                    if (round == 0) {
                        results.begin(entrant, conditions, servers.describe(entrant.backend()));
                    } else {
                        results.add(entrant, Scenario.COLD, Figure.FIRST_LOCK_MILLIS, millis);
                    }
                } catch (TestAbortedException e) {
                    report.note("A competitor is skipped. who=" + entrant.title() + " why=" + e.getMessage());
                    members.remove(entrant);
                } catch (IOException | RuntimeException | AssertionError e) {
                    report.note("A competitor failed; the others go on. who=" + entrant.title() + " why=" + e);
                    results.fail(entrant, conditions);
                    members.remove(entrant);
                }
            }
        }
    }

    /** Runs {@link FirstLockProgram}, and returns its milliseconds. */
    private double startJvm(Entrant entrant, Path program) throws IOException {
        Libraries libraries =
                entrant.baseline() ? Libraries.of(baseline.orElseThrow().libraries()) : Libraries.ofThisJvm();
        List<String> command = new ArrayList<>(List.of(ChildJvm.java()));
        command.addAll(clientOptions);
        command.addAll(List.of(
                "-cp",
                program + File.pathSeparator + libraries.classPathOf(entrant.competitor()),
                FirstLockProgram.class.getName(),
                entrant.competitor().name(),
                servers.address(entrant.backend()),
                "first-" + UUID.randomUUID()));
        String output = TestProcess.command(command)
                .environment("AWS_EC2_METADATA_DISABLED", "true")
                .run()
                .requireSuccess();
        return output.lines()
                .filter(line -> line.startsWith(FirstLockProgram.RESULT))
                .mapToDouble(line -> Double.parseDouble(line.substring(FirstLockProgram.RESULT.length())))
                .findFirst()
                .orElseThrow(() -> new IOException("The client printed no result. output=" + output));
    }
}
