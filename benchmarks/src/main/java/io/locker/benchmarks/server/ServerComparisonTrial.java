package io.locker.benchmarks.server;

import io.locker.benchmarks.clients.Competitor;
import io.locker.benchmarks.lab.Answer;
import io.locker.benchmarks.lab.ChildProcess;
import io.locker.benchmarks.lab.MedianAndRange;
import io.locker.benchmarks.lab.Report;
import io.locker.benchmarks.lab.Rounds;
import io.locker.benchmarks.lab.Samples;
import io.locker.benchmarks.lab.Settings;
import io.locker.benchmarks.lab.SystemDescription;
import io.locker.benchmarks.lab.Trial;
import io.locker.benchmarks.workload.AvailabilityProbe;
import io.locker.benchmarks.workload.ChildClient;
import io.locker.benchmarks.workload.ClientProcesses;
import io.locker.benchmarks.workload.HandOverMeasurement;
import io.locker.benchmarks.workload.RoundTable;
import io.locker.benchmarks.workload.WarmUp;
import io.locker.benchmarks.workload.Workload;
import io.locker.testkit.Await;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.logging.LogManager;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Locker's own server beside etcd and ZooKeeper, on one node and on three, with the clients on the same machine.
 *
 * <p>Except in the part {@code start}, all servers and clients stay up for the whole run, and alternate in rounds.
 */
public final class ServerComparisonTrial implements Trial {
    static final List<Competitor> OFFERED = Stream.of(Competitor.values())
            .filter(competitor -> competitor.backend().isService())
            .toList();

    private static final int CONTENDING_PROCESSES = 4;

    /** One request at a time would need minutes to get a server's code compiled. */
    private static final int OUTSTANDING_FOR_WARM_UP = 64;

    private static final Duration BEFORE_KILL = Duration.ofSeconds(3);
    private static final Duration AFTER_KILL = Duration.ofSeconds(12);

    private final List<Competitor> competitors;
    private final List<Integer> nodes;
    private final List<String> parts;
    private final List<Integer> outstanding;
    private final List<Integer> threads;
    private final int rounds;
    private final Duration warmup;
    private final Duration time;
    private final int handOvers;
    private final int kills;
    private final List<String> serverOptions;
    private final List<String> clientOptions;

    /** Reads the settings. */
    public ServerComparisonTrial(Settings settings) {
        competitors = Competitor.parse(settings.text("who", "locker,etcd,zookeeper"), OFFERED, OFFERED);
        nodes = settings.list("nodes", "1,3", Integer::valueOf);
        parts = settings.choices(
                "parts", "load,handover,failover", List.of("start", "load", "contention", "handover", "failover"));
        outstanding = settings.list("outstanding", "1,64,1024", Integer::valueOf);
        rounds = settings.number("rounds", 5);
        warmup = settings.seconds("warmup", 30);
        time = Duration.ofMillis(settings.number("millis", 3_000));
        handOvers = settings.number("handovers", 100);
        kills = settings.number("kills", 3);
        serverOptions = settings.words("server-options");
        clientOptions = settings.words("client-options");
        threads = settings.list("threads", "1,4", Integer::valueOf);
        settings.directory();
    }

    @Override
    public void run(Report report) throws Exception {
        LogManager.getLogManager().reset();
        report.note(SystemDescription.disk(Path.of(System.getProperty("java.io.tmpdir"))));
        for (int count : nodes) {
            if (parts.contains("start")) {
                for (int requests : outstanding) {
                    coldStart(report, count, requests);
                }
            }
            if (!parts.equals(List.of("start"))) {
                try (ServiceField field = new ServiceField(count, serverOptions, clientOptions)) {
                    field.start(competitors, report);
                    runWarmParts(report, field);
                }
            }
        }
        report.note("Servers: " + TestServers.table());
    }

    private void runWarmParts(Report report, ServiceField field) throws Exception {
        if (parts.contains("load")) {
            load(report, field);
        }
        if (parts.contains("contention")) {
            for (int count : threads) {
                contention(report, field, count);
            }
        }
        if (parts.contains("handover")) {
            handOver(report, field);
        }
        if (parts.contains("failover") && field.nodes() > 2) {
            failover(report, field);
        }
    }

    /** A single request is that of a thread which waits for each answer, whatever the client could do. */
    private static Workload outstanding(int requests) {
        return new Workload(Workload.Names.OWN, 1, requests, Duration.ZERO, requests > 1);
    }

    /** Each competitor runs alone on new servers. If they alternated, one's JVM would compile in another's time. */
    private void coldStart(Report report, int count, int requests) throws IOException {
        String title = "cold start, nodes " + count + ", outstanding " + requests;
        List<List<String>> rows = new ArrayList<>();
        for (Competitor competitor : competitors) {
            try (ServiceField field = new ServiceField(count, serverOptions, clientOptions)) {
                field.start(List.of(competitor), report);
                if (field.competitors().isEmpty()) {
                    continue;
                }
                List<Double> rates = new ArrayList<>();
                while (rates.size() < rounds) {
                    rates.add(field.clients(competitor)
                            .run(outstanding(requests), time)
                            .rate());
                }
                report.keep(title + ", " + competitor.serviceTitle(), rates);
                rows.add(List.of(
                        competitor.serviceTitle(),
                        Report.rate(rates.stream().mapToDouble(rate -> rate).sum() / rounds),
                        Report.rate(rates.get(0)),
                        Report.rate(rates.get(rounds - 1)),
                        MedianAndRange.of(rates, rate -> rate).rate()));
            }
        }
        report.note(title + describeRounds());
        report.table(
                List.of("who", "cycles/s in all", "first round", "last round", "median round (least to most)"), rows);
    }

    private void load(Report report, ServiceField field) throws Exception {
        List<Workload> mix = Stream.concat(Stream.of(OUTSTANDING_FOR_WARM_UP), outstanding.stream())
                .distinct()
                .map(ServerComparisonTrial::outstanding)
                .toList();
        for (Competitor competitor : field.competitors()) {
            WarmUp done = field.clients(competitor).warmUp(mix, field.serverPids(competitor), warmup);
            report.note(done.describe(competitor.serviceTitle()));
        }
        for (int requests : outstanding) {
            Workload workload = outstanding(requests);
            String title = field.title() + " " + requests + " outstanding";
            RoundTable table = new RoundTable(report, title);
            Rounds.alternate(
                            field.competitors(),
                            0,
                            rounds,
                            who -> field.clients(who).run(workload, time))
                    .forEach((competitor, all) -> table.add(competitor.serviceTitle(), all));
            report.note(title + describeRounds());
            table.print(workload);
        }
    }

    /** The processes of all competitors would not fit into a small machine at once, so these do not alternate. */
    private void contention(Report report, ServiceField field, int count) throws Exception {
        Workload workload = Workload.of(Workload.Names.SHARED, count);
        String title = field.title() + " contention " + count + " threads";
        RoundTable table = new RoundTable(report, title);
        for (Competitor competitor : field.queuing()) {
            try (ClientProcesses clients = field.startClients(competitor, CONTENDING_PROCESSES)) {
                WarmUp done = clients.warmUp(List.of(workload), field.serverPids(competitor), warmup);
                report.note(done.describe(competitor.serviceTitle()));
                Rounds.alternate(List.of(competitor.serviceTitle()), 0, rounds, only -> clients.run(workload, time))
                        .forEach(table::add);
            }
        }
        report.note(title + " in each of " + CONTENDING_PROCESSES + " processes" + describeRounds());
        table.print(workload);
    }

    private void handOver(Report report, ServiceField field) throws Exception {
        List<List<String>> rows = new ArrayList<>();
        Rounds.alternate(field.queuing(), 1, rounds, competitor -> handOver(field.clients(competitor)))
                .forEach((competitor, results) -> {
                    Samples all = Samples.pool(results, samples -> samples);
                    report.keep(field.title() + " hand-over " + competitor.serviceTitle(), all.toList());
                    rows.add(List.of(
                            competitor.serviceTitle(), Report.micros(all.median()), Report.micros(all.percentile(99))));
                });
        report.note(field.title() + ", hand-overs from one client to another: " + rounds + " rounds of " + handOvers
                + " after one of warm-up.");
        report.table(List.of("who", "hand-over p50 us", "p99 us"), rows);
    }

    private Samples handOver(ClientProcesses clients) throws IOException {
        ChildClient holder = clients.client(0);
        HandOverMeasurement command =
                new HandOverMeasurement(holder.id(), clients.client(1).id(), handOvers);
        return Samples.of(LongStream.of(holder.process().call(command)));
    }

    private void failover(Report report, ServiceField field) throws Exception {
        List<List<String>> rows = new ArrayList<>();
        Rounds.alternate(field.competitors(), 0, kills, competitor -> killLeader(field, competitor))
                .forEach((competitor, nanos) -> {
                    Samples all = Samples.of(nanos);
                    report.keep(field.title() + " failover " + competitor.serviceTitle(), nanos);
                    rows.add(List.of(competitor.serviceTitle(), Report.millis(all.median()), Report.millis(all.max())));
                });
        report.note(field.title() + ", from the kill of the leader to the next grant: " + kills + " kills.");
        report.table(List.of("who", "next grant p50 ms", "longest ms"), rows);
    }

    private static long killLeader(ServiceField field, Competitor competitor) throws IOException {
        ChildClient client = field.clients(competitor).client(0);
        TestServer leader = field.cluster(competitor).leader().server();
        CompletableFuture<Answer<Long>> probe =
                client.process().send(new AvailabilityProbe(client.id(), BEFORE_KILL.plus(AFTER_KILL)));
        Await.letPass(BEFORE_KILL);
        long killed = System.nanoTime();
        leader.kill();
        long nanos = Answer.await(probe, ChildProcess.PATIENCE).orThrow() - killed;
        leader.restart();
        if (nanos < 0) {
            throw new IllegalStateException(
                    "The longest silence was before the kill; the results are invalid. who=" + competitor.title());
        }
        return nanos;
    }

    private String describeRounds() {
        return ": " + rounds + " rounds of " + time.toMillis() + " ms, " + SystemDescription.load() + ".";
    }
}
