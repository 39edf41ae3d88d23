package io.locker.benchmarks.peers;

import io.locker.benchmarks.lab.ContentionResult;
import io.locker.benchmarks.lab.JavaProcess;
import io.locker.benchmarks.lab.Report;
import io.locker.benchmarks.lab.ScratchDirectory;
import io.locker.benchmarks.lab.Settings;
import io.locker.benchmarks.lab.TimedHold;
import io.locker.benchmarks.lab.Trial;
import io.locker.benchmarks.peers.LibraryWorkloadProcess.Job;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.logging.LogManager;

/**
 * Locker beside the locks of other libraries, on the same servers and in the same run.
 *
 * <p>The part {@code everyday} is an {@link EverydayTrial}. In the part {@code contests}, each library gets new
 * processes for each round, and another library begins each round.
 */
public final class LibrariesTrial implements Trial {
    private static final String EVERYDAY = "everyday";
    private static final List<String> PARTS = List.of(EVERYDAY, "contests", "kills", "names");

    private final Settings settings;
    private final EverydayTrial everyday;
    private final List<ComparedLibrary> peers;
    private final List<ContentionShape> shapes;
    private final List<String> parts;
    private final int rounds;
    private final Duration warmup;
    private final Duration warmupOfSeveral;
    private final Duration time;
    private final Duration lease;
    private final int kills;
    private final int names;
    private final boolean newNames;
    private final Servers servers;
    private int turns;

    /** Reads the settings. */
    public LibrariesTrial(Settings settings) {
        this.settings = settings;
        // These settings mean nothing to the everyday part, so a command line that has one asks for the others.
        boolean others = settings.hasAny("shapes", "new-names", "kills", "names");
        parts = List.of(settings.text("parts", others ? "contests,kills,names" : EVERYDAY)
                .split(",", -1));
        String wanted = settings.text(
                "peers",
                parts.equals(List.of(EVERYDAY)) ? "redis,postgresql,mysql,etcd,zookeeper,locker" : "redis,postgresql");
        peers = ComparedLibrary.parse(wanted);
        shapes = Arrays.stream(settings.text("shapes", "1x1,1x16x16,1x16,4x4").split(",", -1))
                .map(ContentionShape::parse)
                .toList();
        rounds = settings.number("rounds", parts.equals(List.of(EVERYDAY)) ? 5 : 3);
        warmup = Duration.ofSeconds(settings.number("warmup", 12));
        warmupOfSeveral = Duration.ofSeconds(settings.number("warmup-of-several", 12));
        time = Duration.ofSeconds(settings.number("seconds", 4));
        lease = Duration.ofSeconds(settings.number("lease", 10));
        kills = settings.number("kills", 3);
        names = settings.number("names", 20_000);
        newNames = settings.text("new-names", "false").equals("true");
        servers = new Servers(settings);
        settings.directory();
        everyday = readEveryday(ComparedLibrary.parse(wanted, Comparison.libraries()));
        if (!PARTS.containsAll(parts)) {
            throw new IllegalArgumentException("There is no such part. parts=" + parts + " known=" + PARTS);
        }
        if (!List.of(EVERYDAY).containsAll(parts)
                && peers.stream().anyMatch(peer -> peer.store().isService())) {
            throw new IllegalArgumentException("Only the everyday part supports etcd, ZooKeeper and the Locker server."
                    + " See also the server benchmark. parts=" + parts + " peers=" + wanted);
        }
    }

    private EverydayTrial readEveryday(List<ComparedLibrary> libraries) {
        int millis = settings.number("millis", 500);
        Duration round = settings.hasAny("seconds") && !settings.hasAny("millis") ? time : Duration.ofMillis(millis);
        Duration patience = Duration.ofSeconds(settings.number("patience", 40));
        Duration limit = Duration.ofMinutes(settings.number("minutes", 12));
        String page = settings.text("page", "");
        if (!page.isEmpty() && !parts.contains(EVERYDAY)) {
            throw new IllegalArgumentException("Only the everyday part writes a page. parts=" + parts);
        }
        return new EverydayTrial(
                libraries,
                new EverydaySchedule(rounds, round, warmup, warmupOfSeveral, lease, patience, limit),
                settings,
                page.isEmpty() ? Optional.empty() : Optional.of(PerformancePage.open(Path.of(page))));
    }

    @Override
    public void run(Report report) throws Exception {
        // Some clients log what is thrown away while they close.
        LogManager.getLogManager().reset();
        if (parts.contains(EVERYDAY)) {
            everyday.run(report);
        }
        if (List.of(EVERYDAY).containsAll(parts)) {
            return;
        }
        try (servers) {
            peers.forEach(peer -> servers.address(peer.store()));
            report.note(servers.describe());
            if (parts.contains("contests")) {
                contests(report);
            }
            if (parts.contains("names")) {
                new LeftoverDataTrial(peers, servers, names).run(report);
            }
            if (parts.contains("kills")) {
                new KilledHolderTrial(peers, servers, kills).run(report);
            }
        }
    }

    private void contests(Report report) throws IOException, InterruptedException {
        for (ContentionShape shape : shapes) {
            report.note(shape + " (processes x threads x locks): medians of " + rounds + " rounds of "
                    + time.toSeconds() + " s after " + warmup(shape).toSeconds() + " s of warm-up, lease "
                    + lease.toSeconds() + " s.");
            if (shape.isUncontended()) {
                uncontended(report, shape);
            } else {
                contested(report, shape);
            }
        }
    }

    private void uncontended(Report report, ContentionShape shape) throws IOException, InterruptedException {
        Map<ComparedLibrary, List<UncontendedResult>> results = new EnumMap<>(ComparedLibrary.class);
        for (int round = 0; round < rounds; round++) {
            for (ComparedLibrary peer : inOrder(round)) {
                Turn turn = turn(peer, shape);
                UncontendedResult result = UncontendedResult.of(turn.taken, turn.begin, turn.begin + time.toNanos());
                results.computeIfAbsent(peer, first -> new ArrayList<>()).add(result);
                report.keep(shape + " " + peer.title() + " round " + (round + 1), result.figures());
            }
        }
        List<List<String>> rows = new ArrayList<>();
        results.forEach((peer, all) -> rows.add(UncontendedResult.row(peer.title(), all)));
        report.table(UncontendedResult.HEAD, rows);
    }

    private void contested(Report report, ContentionShape shape) throws IOException, InterruptedException {
        Map<ComparedLibrary, List<ContentionResult>> results = new EnumMap<>(ComparedLibrary.class);
        for (int round = 0; round < rounds; round++) {
            for (ComparedLibrary peer : inOrder(round)) {
                Turn turn = turn(peer, shape);
                int contestants = shape.processes() * shape.threads();
                ContentionResult result =
                        new ContentionResult(turn.taken, contestants, turn.begin, turn.begin + time.toNanos());
                results.computeIfAbsent(peer, first -> new ArrayList<>()).add(result);
                report.keep(shape + " " + peer.title() + " round " + (round + 1), ContentionTable.figures(result));
            }
        }
        List<List<String>> rows = new ArrayList<>();
        results.forEach((peer, all) -> rows.add(ContentionTable.row(peer.title(), all)));
        report.table(ContentionTable.HEAD, rows);
    }

    /** What was done in one turn, and from when it counts. */
    private record Turn(List<TimedHold> taken, long begin) {}

    private Turn turn(ComparedLibrary peer, ContentionShape shape) throws IOException, InterruptedException {
        List<JavaProcess> processes = new ArrayList<>();
        Job job = new Job(
                peer,
                servers.address(peer.store()),
                "turn-" + ++turns,
                shape,
                warmup(shape).plus(time),
                newNames);
        try (ScratchDirectory scratch = ScratchDirectory.in(settings.directory())) {
            try {
                for (int i = 0; i < shape.processes(); i++) {
                    processes.add(job.start(lease, scratch.path(), i));
                }
                for (JavaProcess process : processes) {
                    process.awaitLine("ready");
                }
                long begin = System.nanoTime() + warmup(shape).toNanos();
                for (JavaProcess process : processes) {
                    process.go();
                }
                List<TimedHold> all = new ArrayList<>();
                for (int i = 0; i < shape.processes(); i++) {
                    processes.get(i).awaitEnd();
                    all.addAll(TimedHold.read(LibraryWorkloadProcess.notes(scratch.path(), i), i));
                }
                return new Turn(all, begin);
            } finally {
                processes.forEach(JavaProcess::close);
            }
        }
    }

    private Duration warmup(ContentionShape shape) {
        return shape.processes() > 1 ? warmupOfSeveral : warmup;
    }

    private List<ComparedLibrary> inOrder(int round) {
        List<ComparedLibrary> order = new ArrayList<>(peers);
        Collections.rotate(order, -round);
        return order;
    }
}
