package io.locker.benchmarks.peers;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.benchmarks.cluster.Cluster;
import io.locker.benchmarks.cluster.ComparedService;
import io.locker.benchmarks.lab.BenchmarkClientFactory;
import io.locker.benchmarks.lab.BenchmarkedLockerLock;
import io.locker.benchmarks.lab.MedianAndRange;
import io.locker.benchmarks.lab.Report;
import io.locker.benchmarks.lab.ScratchDirectory;
import io.locker.benchmarks.lab.Settings;
import io.locker.benchmarks.lab.Trial;
import io.locker.benchmarks.server.ComparedClientKind;
import io.locker.benchmarks.server.ComparedLockClient;
import io.locker.testkit.server.KafkaLaunchConfig;
import io.locker.testkit.server.RabbitLaunchConfig;
import io.locker.testkit.server.ServerLaunchConfig;
import io.locker.testkit.server.TestServer;
import io.locker.testkit.server.TestServers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.logging.LogManager;

/** Kept locks on each backend, beside Locker without them and the backend's usual library. All run in this process. */
public final class KeptLockTrial implements Trial {

    private static final String BACKENDS = "file,redis,postgresql,locker,zookeeper,etcd,kafka,rabbitmq";

    private final Settings settings;
    private final Servers servers;
    private final List<String> backends;
    private final List<ContentionShape> shapes;
    private final int rounds;
    private final int warmup;
    private final int recalls;
    private final Duration time;
    private final List<List<String>> rates = new ArrayList<>();
    private final List<List<String>> latencies = new ArrayList<>();

    /** Reads the settings. */
    public KeptLockTrial(Settings settings) {
        this.settings = settings;
        servers = new Servers(settings);
        backends = List.of(settings.text("backends", BACKENDS).split(",", -1));
        shapes = Arrays.stream(settings.text("shapes", "1x1,1x16").split(",", -1))
                .map(ContentionShape::parse)
                .toList();
        rounds = settings.number("rounds", 3);
        warmup = settings.number("warmup", 3);
        recalls = settings.number("recalls", 50);
        time = Duration.ofMillis(settings.number("millis", 1_000));
        settings.directory();
        if (!List.of(BACKENDS.split(",", -1)).containsAll(backends)) {
            throw new IllegalArgumentException("There is no such backend. asked=" + backends + " known=" + BACKENDS);
        }
        if (shapes.stream().anyMatch(shape -> shape.processes() > 1)) {
            throw new IllegalArgumentException("Only one process is supported; use peers for more. shapes=" + shapes);
        }
    }

    @Override
    public void run(Report report) throws Exception {
        LogManager.getLogManager().reset();
        try (servers;
                ScratchDirectory scratch = ScratchDirectory.in(settings.directory())) {
            for (String backend : backends) {
                switch (backend) {
                    case "redis" -> onStore(ComparedLibrary.SPRING_REDIS);
                    case "postgresql" -> onStore(ComparedLibrary.SPRING_JDBC);
                    case "locker" -> onOwnServer();
                    case "zookeeper" -> onService(ComparedClientKind.CURATOR);
                    case "etcd" -> onService(ComparedClientKind.ETCD_LOCK);
                    case "kafka" -> onLog(KafkaLaunchConfig.PLAIN, "/locker?replication=1&partitions=1");
                    case "rabbitmq" -> onLog(RabbitLaunchConfig.PLAIN, "");
                    default -> measure(scratch.locks(), Map.of());
                }
            }
        }
        report.table(List.of("backend", "shape", "who", "cycles/s (least to most)", "fairness"), rates);
        report.table(RecallLatency.HEAD, latencies);
        report.keep("rates", rates);
        report.keep("latencies", latencies);
    }

    private void onStore(ComparedLibrary library) throws Exception {
        String address = servers.address(library.store());
        try (ComparedLocks peer = library.open(address, Optional.empty())) {
            measure(address, Map.of(library.title(), peer::lock));
        }
    }

    private void onOwnServer() throws Exception {
        try (Cluster cluster = ComparedService.LOCKER.start(1, List.of())) {
            measure("locker://" + cluster.address(), Map.of());
        }
    }

    private void onService(ComparedClientKind kind) throws Exception {
        try (Cluster cluster = kind.service().start(1, List.of());
                ComparedLockClient peer = kind.open(cluster.address())) {
            measure(kind.service().title() + "://" + cluster.address(), Map.of(kind.title(), peer::section));
        }
    }

    private void onLog(ServerLaunchConfig kind, String suffix) throws Exception {
        try (TestServer server = TestServers.own(kind)) {
            measure(server.url() + suffix, Map.of());
        }
    }

    private void measure(String address, Map<String, CycleThroughputMeasurement.LockSource> peers) throws Exception {
        String backend = address.substring(0, address.indexOf(':'));
        try (Locker keeper = Locker.open(address, LockerOptions.defaults().withKeptLocks(true));
                Locker plain = BenchmarkClientFactory.withoutKeptLocks(address)) {
            for (ContentionShape shape : shapes) {
                Map<String, CycleThroughputMeasurement.LockSource> contestants = new LinkedHashMap<>();
                contestants.put("kept", name -> new BenchmarkedLockerLock(keeper.lock(name)));
                contestants.put("not kept", name -> new BenchmarkedLockerLock(plain.lock(name)));
                if (shape.isUncontended()) {
                    contestants.putAll(peers); // not every peer excludes the threads of one client
                }
                contest(backend, shape, contestants);
            }
            latencies.add(RecallLatency.row(backend, keeper, plain, recalls));
        }
    }

    private void contest(
            String backend, ContentionShape shape, Map<String, CycleThroughputMeasurement.LockSource> contestants)
            throws Exception {
        Map<String, List<CycleThroughputMeasurement.Result>> results = new LinkedHashMap<>();
        for (int round = -warmup; round < rounds; round++) {
            for (Map.Entry<String, CycleThroughputMeasurement.LockSource> contestant : contestants.entrySet()) {
                CycleThroughputMeasurement.Result result =
                        CycleThroughputMeasurement.run(contestant.getValue(), shape, time);
                if (round >= 0) {
                    results.computeIfAbsent(contestant.getKey(), first -> new ArrayList<>())
                            .add(result);
                }
            }
        }
        results.forEach((who, all) -> rates.add(List.of(
                backend,
                shape.toString(),
                who,
                MedianAndRange.of(all.stream().mapToDouble(CycleThroughputMeasurement.Result::eachSecond))
                        .rate(),
                Report.ratio(MedianAndRange.of(all.stream().mapToDouble(CycleThroughputMeasurement.Result::fairness))
                        .median()))));
    }
}
