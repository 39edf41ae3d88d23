package io.locker.benchmarks.peers;

import io.locker.benchmarks.clients.Backend;
import io.locker.benchmarks.clients.ClientOptions;
import io.locker.benchmarks.clients.Competitor;
import io.locker.benchmarks.lab.Report;
import io.locker.benchmarks.lab.Rounds;
import io.locker.benchmarks.lab.Settings;
import io.locker.benchmarks.lab.Trial;
import io.locker.benchmarks.workload.ChildClient;
import io.locker.benchmarks.workload.ClientProcesses;
import io.locker.benchmarks.workload.ClientSpec;
import io.locker.benchmarks.workload.ContentionShape;
import io.locker.benchmarks.workload.RoundTable;
import io.locker.benchmarks.workload.Workload;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.logging.LogManager;
import java.util.stream.Stream;

/**
 * Locker beside the locks of other libraries, on the same servers and in the same run.
 *
 * <p>The part {@code everyday} is an {@link EverydayTrial}. In the part {@code contests}, each competitor gets new
 * processes for each round, because those of all would not fit into a small machine at once.
 *
 * <p>After each round, the benchmark rewrites the plot, a data file with the figures of every round, and the tables for
 * which the page has a marker, such as {@code <!-- generated: costs -->}. If a competitor fails, the others go on, and
 * a final error says how to repeat its rows.
 *
 * <p>The settings:
 *
 * <ul>
 *   <li>{@code --page}: the page to write; without it, the tables are only printed.
 *   <li>{@code --peers}: backends or competitors, such as {@code redis,locker-etcd,jetcd}. The other rows keep their
 *       figures.
 *   <li>{@code --warmup}: the warm-up of each competitor, in seconds.
 *   <li>{@code --rounds}, {@code --millis}: the number and length of the rounds.
 *   <li>{@code --lease}: the lease or session timeout in seconds, instead of each library's default. jetcd has none,
 *       and gets 30.
 *   <li>{@code --delay}: the milliseconds that a proxy adds to each round trip. Such a run fills the tables whose
 *       markers end in {@code -network}.
 *   <li>{@code --patience}: by how many seconds a client process may be late before its competitor has failed.
 *   <li>{@code --fsync=both}: makes Redis force each write to its disk too.
 *   <li>{@code --redis}, {@code --postgresql}, {@code --mysql}: the address of a running server, without TLS. Its
 *       processor time is not measured.
 * </ul>
 */
public final class LibrariesTrial implements Trial {
    static final List<Competitor> OFFERED = Stream.of(Competitor.values())
            .filter(competitor ->
                    Comparison.competitors().contains(competitor) || competitor.backend() == Backend.REDIS)
            .toList();

    private static final String EVERYDAY = "everyday";

    private final List<String> parts;
    private final List<Competitor> peers;
    private final List<ContentionShape> shapes;
    private final EverydaySchedule schedule;
    private final Duration warmupOfSeveral;
    private final Duration time;
    private final Duration work;
    private final int kills;
    private final int names;
    private final boolean newNames;
    private final Servers servers;
    private final EverydayTrial everyday;

    /** Reads the settings. */
    public LibrariesTrial(Settings settings) {
        // These settings mean nothing to the everyday part, so a command line that has one asks for the others.
        boolean others = settings.hasAny("shapes", "work", "new-names", "kills", "names");
        parts = settings.choices(
                "parts", others ? "contests,kills,names" : EVERYDAY, List.of(EVERYDAY, "contests", "kills", "names"));
        boolean onlyEveryday = List.of(EVERYDAY).containsAll(parts);
        String wanted = settings.text(
                "peers", onlyEveryday ? "redis,postgresql,mysql,etcd,zookeeper,locker" : "redis,postgresql");
        peers = Competitor.parse(wanted, OFFERED, OFFERED);
        shapes = settings.list("shapes", "1x1,1x16x16,1x16,4x4", ContentionShape::parse);
        warmupOfSeveral = settings.seconds("warmup-of-several", 40);
        time = settings.seconds("seconds", 4);
        work = Duration.ofMillis(settings.number("work", 0));
        schedule = readSchedule(settings, time);
        kills = settings.number("kills", 3);
        names = settings.number("names", 20_000);
        newNames = settings.text("new-names", "false").equals("true");
        servers = new Servers(settings);
        everyday = new EverydayTrial(Competitor.parse(wanted, OFFERED, Comparison.competitors()), schedule, settings);
        if (settings.hasAny("page", "baseline", "delay") && !parts.contains(EVERYDAY)) {
            throw new IllegalArgumentException("Only the everyday part has a page, baseline or delay. parts=" + parts);
        }
        if (!onlyEveryday && anyPeerUses(Backend::isVersionedStore)) {
            throw new IllegalArgumentException(
                    "Only the everyday part supports the versioned stores. parts=" + parts + " peers=" + wanted);
        }
        if ((parts.contains("kills") || parts.contains("names")) && anyPeerUses(Backend::isService)) {
            throw new IllegalArgumentException("The parts kills and names support only Redis, PostgreSQL and MariaDB."
                    + " See also the server benchmark. parts=" + parts + " peers=" + wanted);
        }
    }

    private boolean anyPeerUses(Predicate<Backend> kind) {
        return peers.stream().map(Competitor::backend).anyMatch(kind);
    }

    private static EverydaySchedule readSchedule(Settings settings, Duration seconds) {
        Duration millis = Duration.ofMillis(settings.number("millis", 2_000));
        return new EverydaySchedule(
                settings.number("rounds", 3),
                settings.hasAny("seconds") && !settings.hasAny("millis") ? seconds : millis,
                settings.seconds("warmup", 20),
                settings.seconds("lease", 0),
                Duration.ofMillis(settings.number("delay", 0)),
                settings.seconds("patience", 40));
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
            peers.forEach(peer -> servers.address(peer.backend()));
            report.note(servers.describe());
            if (parts.contains("contests")) {
                for (ContentionShape shape : shapes) {
                    contest(report, shape);
                }
            }
            if (parts.contains("names")) {
                new LeftoverDataTrial(peers, servers, names).run(report);
            }
            if (parts.contains("kills")) {
                new KilledHolderTrial(peers, servers, kills).run(report);
            }
        }
    }

    private void contest(Report report, ContentionShape shape) throws Exception {
        Workload.Names uncontended = newNames ? Workload.Names.NEW : Workload.Names.OWN;
        Workload workload =
                new Workload(shape.isUncontended() ? uncontended : Workload.Names.SHARED, 1, shape.threads(), work);
        boolean several = shape.processes() > 1;
        // One process alone would keep its locks, and this benchmark would no longer measure the store.
        ClientOptions options = new ClientOptions(schedule.lease(), several, false);
        RoundTable table = new RoundTable(report, shape.toString());
        Rounds.alternate(peers, 0, schedule.rounds(), peer -> {
                    ClientSpec spec = new ClientSpec(peer, servers.address(peer.backend()), options);
                    try (ClientProcesses clients =
                            new ClientProcesses(spec, shape.processes(), List.of(), ChildClient.SETUP_TIMEOUT)) {
                        Duration cap = several ? warmupOfSeveral : schedule.warmup();
                        report.note(clients.warmUp(List.of(workload), List.of(), cap)
                                .describe(peer.title()));
                        return clients.run(workload, time);
                    }
                })
                .forEach((peer, rounds) -> table.add(peer.title(), rounds));
        report.note(shape + " (processes x threads x locks): " + schedule.rounds() + " rounds of " + time.toSeconds()
                + " s.");
        table.print(workload);
    }
}
