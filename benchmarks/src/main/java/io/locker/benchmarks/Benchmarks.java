package io.locker.benchmarks;

import io.locker.benchmarks.crowd.LoadedFailoverTrial;
import io.locker.benchmarks.crowd.NodeCapacityTrial;
import io.locker.benchmarks.faults.FaultMatrixTrial;
import io.locker.benchmarks.features.FeatureTrial;
import io.locker.benchmarks.forgetting.ForgettingTrial;
import io.locker.benchmarks.growth.GrowthTrial;
import io.locker.benchmarks.guard.GuardTrial;
import io.locker.benchmarks.guard.OrdersTrial;
import io.locker.benchmarks.lab.Report;
import io.locker.benchmarks.lab.Settings;
import io.locker.benchmarks.lab.SystemDescription;
import io.locker.benchmarks.lab.Trial;
import io.locker.benchmarks.merged.MergeTrial;
import io.locker.benchmarks.peers.FirstLockTrial;
import io.locker.benchmarks.peers.LibrariesTrial;
import io.locker.benchmarks.peers.MultiLockTrial;
import io.locker.benchmarks.transactions.TransactionsTrial;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The command that runs the benchmarks: each prints its figures as tables and keeps all of them as JSON. */
public final class Benchmarks {
    private static final Map<String, Kind> KINDS = kinds();
    private static final Set<String> HELP = Set.of("--help", "-h", "help");
    private static final int MISUSED = 64;

    private Benchmarks() {}

    /** Reads the settings of one kind of benchmark. */
    interface Reader {
        Trial read(Settings settings);
    }

    private record Kind(String shows, Reader reader) {}

    private static Map<String, Kind> kinds() {
        Map<String, Kind> kinds = new LinkedHashMap<>();
        kinds.put("peers", new Kind("new names and contention, compared with other libraries", LibrariesTrial::new));
        kinds.put("first-lock", new Kind("processor time of a new JVM until its first lock", FirstLockTrial::new));
        kinds.put("multi-locks", new Kind("many names at once, compared with other libraries", MultiLockTrial::new));
        kinds.put("features", new Kind("each feature through each interface, in plain locks", FeatureTrial::new));
        kinds.put("merge", new Kind("many callers on one row: locking compared with merging", MergeTrial::new));
        kinds.put(
                "crowd",
                new Kind("locker: many locks, sessions and waiting claims on one node", NodeCapacityTrial::new));
        kinds.put(
                "failover",
                new Kind("locker: holds lost when a leader with many locks is killed", LoadedFailoverTrial::new));
        kinds.put("growth", new Kind("the cost of each operation at two sizes", GrowthTrial::new));
        kinds.put("guard", new Kind("an uncontended guard, compared with another version", GuardTrial::new));
        kinds.put("orders", new Kind("large orders on PostgreSQL, compared with row locks", OrdersTrial::new));
        kinds.put("transactions", new Kind("a guarded transaction, compared with other locks", TransactionsTrial::new));
        kinds.put("faults", new Kind("fault tolerance, compared with Redisson and Curator", FaultMatrixTrial::new));
        kinds.put("forgetting", new Kind("second holders after failovers and restarts", ForgettingTrial::new));
        return kinds;
    }

    /**
     * Runs one benchmark.
     *
     * @param args which, and its settings
     * @throws Exception if it fails
     */
    public static void main(String[] args) throws Exception {
        int code = run(List.of(args), System.out, System.err);
        if (code != 0) {
            System.exit(code);
        }
    }

    /** Runs one benchmark, or says what can be said; returns the exit code. */
    static int run(List<String> args, PrintStream out, PrintStream err) throws Exception {
        String name = args.isEmpty() ? "" : args.get(0);
        List<String> rest = args.subList(Math.min(1, args.size()), args.size());
        Kind kind = KINDS.get(name);
        if (kind == null) {
            boolean asked = HELP.contains(name);
            (asked ? out : err).println(usage());
            return asked ? 0 : MISUSED;
        }
        if (rest.stream().anyMatch(HELP::contains)) {
            Settings usual = Settings.parse(List.of());
            Prepared _ = Prepared.of(kind, usual);
            out.println(name + ": " + kind.shows() + ". Settings and their defaults:");
            out.print(usual.describe());
            return 0;
        }
        Prepared prepared;
        try {
            prepared = Prepared.of(kind, Settings.parse(rest));
        } catch (IllegalArgumentException e) {
            err.println(e.getMessage());
            err.println("To list the settings, run: " + name + " --help");
            return MISUSED;
        }
        prepared.run(new Report(name, out));
        return 0;
    }

    /** A benchmark whose settings have been read. */
    private record Prepared(Trial trial, Path results) {

        static Prepared of(Kind kind, Settings settings) {
            Prepared prepared = new Prepared(kind.reader().read(settings), settings.results());
            settings.refuseUnread();
            return prepared;
        }

        void run(Report report) throws Exception {
            report.note(SystemDescription.describe());
            trial.run(report);
            report.note("At the end: " + SystemDescription.load() + ".");
            report.write(results);
        }
    }

    private static String usage() {
        StringBuilder text = new StringBuilder("Specify a benchmark:\n");
        KINDS.forEach((name, kind) -> text.append("  ")
                .append(String.format("%-12s ", name))
                .append(kind.shows())
                .append('\n'));
        return text.append("Settings have the form --seconds=10. Add --help to a benchmark's name to list them.")
                .toString();
    }
}
