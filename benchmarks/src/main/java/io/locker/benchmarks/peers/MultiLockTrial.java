package io.locker.benchmarks.peers;

import io.locker.benchmarks.clients.Backend;
import io.locker.benchmarks.clients.ClientOptions;
import io.locker.benchmarks.clients.ComparedClient;
import io.locker.benchmarks.clients.ComparedLock;
import io.locker.benchmarks.clients.Competitor;
import io.locker.benchmarks.lab.AddedRoundTrip;
import io.locker.benchmarks.lab.DelayProxy;
import io.locker.benchmarks.lab.Report;
import io.locker.benchmarks.lab.Samples;
import io.locker.benchmarks.lab.Settings;
import io.locker.benchmarks.lab.Trial;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Times multi-locks beside Redisson's and Curator's: on new names, and among clients whose sets overlap.
 *
 * <p>The method:
 *
 * <ul>
 *   <li>Free locks have new names in each cycle. The first column is one plain lock.
 *   <li>Overlapping sets are drawn at random from ten times as many names. Each client has its own connections and one
 *       thread, and does no work under the locks. All clients are in the benchmark's own JVM.
 * </ul>
 *
 * <p>The settings:
 *
 * <ul>
 *   <li>{@code --peers}: backends or competitors, such as {@code redis,locker-zookeeper}.
 *   <li>{@code --names}, {@code --overlapping}: the sizes of the free and of the overlapping sets.
 *   <li>{@code --clients}: the number of clients whose sets overlap.
 *   <li>{@code --millis}: the length of each case. A case lasts longer if one cycle does.
 *   <li>{@code --warmup}: the warm-up of each competitor, in seconds.
 *   <li>{@code --delay}: the milliseconds that the proxy adds.
 * </ul>
 */
public final class MultiLockTrial implements Trial {
    private static final String ALL = "redis,postgresql,mysql,etcd,zookeeper,locker,mongodb";
    private static final List<Competitor> OFFERED = List.of(
            Competitor.LOCKER_REDIS,
            Competitor.REDISSON_RLOCK,
            Competitor.LOCKER_POSTGRESQL,
            Competitor.LOCKER_MYSQL,
            Competitor.LOCKER_ETCD,
            Competitor.LOCKER_ZOOKEEPER,
            Competitor.CURATOR,
            Competitor.LOCKER_SERVER,
            Competitor.LOCKER_MONGODB);

    /** Enough to run the code for batches, and few enough for many cycles of a slow competitor. */
    private static final int NAMES_OF_WARM_UP = 100;

    private final List<Competitor> competitors;
    private final List<Integer> sizes;
    private final List<Integer> overlappingSizes;
    private final int clients;
    private final Duration length;
    private final Duration warmUp;
    private final Duration delay;
    private final Servers servers;
    private final List<List<String>> freeRows = new ArrayList<>();
    private final List<List<String>> overlappingRows = new ArrayList<>();

    /** Reads the settings. */
    public MultiLockTrial(Settings settings) {
        competitors = Competitor.parse(settings.text("peers", ALL), OFFERED, OFFERED);
        sizes = settings.list("names", "2,50,500", MultiLockTrial::size);
        overlappingSizes = settings.list("overlapping", "2,50,500", MultiLockTrial::size);
        clients = settings.number("clients", 8);
        length = Duration.ofMillis(settings.number("millis", 3_000));
        warmUp = settings.seconds("warmup", 5);
        delay = Duration.ofMillis(settings.number("delay", 1));
        servers = new Servers(settings);
    }

    private static int size(String text) {
        int size = Integer.parseInt(text);
        if (size < 2) {
            throw new IllegalArgumentException("A multi-lock of this benchmark needs at least 2 names. names=" + text);
        }
        return size;
    }

    @Override
    public void run(Report report) throws Exception {
        report.note("A proxy adds " + Report.millis(AddedRoundTrip.measure(delay)) + " ms to each round trip.");
        for (Backend backend :
                competitors.stream().map(Competitor::backend).distinct().toList()) {
            try (servers) {
                for (Competitor competitor : competitors) {
                    if (competitor.backend() == backend) {
                        measure(competitor, report);
                    }
                }
            }
        }
        report.print("\nMedian milliseconds to acquire and release free locks, and the requests in brackets:");
        report.table(head(List.of("who", "one lock"), sizes), freeRows);
        report.print("Multi-locks a second, of " + clients + " clients whose sets overlap:");
        report.table(head(List.of("who"), overlappingSizes), overlappingRows);
    }

    private static List<String> head(List<String> first, List<Integer> sizes) {
        List<String> head = new ArrayList<>(first);
        sizes.forEach(size -> head.add(size + " names"));
        return head;
    }

    private void measure(Competitor competitor, Report report) throws Exception {
        Servers.Proxied server = servers.behindProxy(competitor.backend(), delay);
        List<String> free = new ArrayList<>(List.of(competitor.label()));
        List<String> overlapping = new ArrayList<>(free);
        try (DelayProxy proxy = server.proxy()) {
            try (ComparedClient client = competitor.open(server.address(), ClientOptions.DEFAULTS)) {
                cycles(client, 1, warmUp.dividedBy(2));
                cycles(client, NAMES_OF_WARM_UP, warmUp.dividedBy(2));
                for (int size : Stream.concat(Stream.of(1), sizes.stream()).toList()) {
                    long before = proxy.requests();
                    Samples times = cycles(client, size, length);
                    long requests = Math.round((double) (proxy.requests() - before) / times.count());
                    report.keep(
                            competitor.title() + " free " + size,
                            Map.of("nanos", times.percentiles(), "requests", requests));
                    free.add(Report.format("%,.1f", times.median() / 1e6) + " (" + requests + ")");
                }
            }
            try (OverlappingSets sets = new OverlappingSets()) {
                sets.open(competitor, server.address(), clients);
                for (int size : overlappingSizes) {
                    double rate = sets.rate(size, length);
                    report.keep(competitor.title() + " overlapping " + size, rate);
                    overlapping.add(Report.format(rate < 10 ? "%.2f" : "%,.0f", rate));
                }
            }
        }
        report.print("free: " + free + ", overlapping: " + overlapping);
        freeRows.add(free);
        overlappingRows.add(overlapping);
    }

    /** Acquires and releases new names, at least once. One name is taken with a plain lock. */
    private static Samples cycles(ComparedClient client, int size, Duration length) throws Exception {
        LongStream.Builder times = LongStream.builder();
        long end = System.nanoTime() + length.toNanos();
        do {
            String prefix = "rows/" + UUID.randomUUID() + "-";
            List<String> names = IntStream.range(0, size)
                    .mapToObj(row -> prefix + row)
                    .sorted()
                    .toList();
            long begin = System.nanoTime();
            ComparedLock lock = size == 1 ? client.lock(names.get(0)) : client.multiLock(names);
            lock.acquire();
            lock.release();
            times.add(System.nanoTime() - begin);
        } while (System.nanoTime() - end < 0);
        return Samples.of(times.build());
    }
}
