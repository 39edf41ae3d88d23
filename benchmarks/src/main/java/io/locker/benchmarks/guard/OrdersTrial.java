package io.locker.benchmarks.guard;

import io.locker.Locker;
import io.locker.benchmarks.clients.SqlConnections;
import io.locker.benchmarks.guard.Shop.Way;
import io.locker.benchmarks.lab.MedianAndRange;
import io.locker.benchmarks.lab.Report;
import io.locker.benchmarks.lab.Settings;
import io.locker.benchmarks.lab.Trial;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Times large orders on PostgreSQL under a multi-lock, beside row locks. The ways take turns on one server, which has
 * both the items and the locks. The run fails if an update was lost.
 *
 * <p>The server forces each commit to its disk. Run the benchmark with {@code -XX:TieredStopAtLevel=1}, because on two
 * processors the optimizing compiler takes one of them for more than half a minute.
 *
 * <p>{@code --size}, {@code --items} and {@code --threads} change the shape. With the defaults, most pairs of orders
 * share an item.
 */
public final class OrdersTrial implements Trial {
    private final int items;
    private final int size;
    private final int threads;
    private final int rounds;
    private final Duration length;
    private final Duration warmUp;
    private long orders;

    /**
     * Reads the settings.
     *
     * @param settings what was given
     */
    public OrdersTrial(Settings settings) {
        items = settings.number("items", 20_000);
        size = settings.number("size", 200);
        threads = settings.number("threads", 8);
        rounds = settings.number("rounds", 3);
        length = Duration.ofMillis(settings.number("millis", 2_000));
        warmUp = Duration.ofMillis(settings.number("warmup-millis", 8_000));
        if (size > items) {
            throw new IllegalArgumentException(
                    "An order cannot have more items than the shop. size=" + size + " items=" + items);
        }
    }

    @Override
    public void run(Report report) throws Exception {
        try (TestServer server = TestServers.own(PostgresLaunchConfig.PLAIN.with("fsync=on"));
                Locker locker = Locker.open(server.url());
                Connection connection = SqlConnections.connect(server.url())) {
            Shop.create(connection, items);
            measure(locker, server.url(), Way.GUARDED, warmUp);
            measure(locker, server.url(), Way.ROW_LOCKS, warmUp.dividedBy(10));
            List<Map<Way, Double>> rates = new ArrayList<>();
            for (int round = 0; round < rounds; round++) {
                Map<Way, Double> rate = new EnumMap<>(Way.class);
                for (Way way : Way.values()) {
                    rate.put(way, measure(locker, server.url(), way, length));
                }
                rates.add(rate);
            }
            long sold = Shop.sold(connection);
            if (sold != orders * size) {
                throw new IllegalStateException("An update was lost. ordered=" + orders * size + " sold=" + sold);
            }
            print(rates, report);
        }
    }

    private void print(List<Map<Way, Double>> rates, Report report) {
        report.note(threads + " threads order " + size + " of " + items + " items at random.");
        List<List<String>> rows = new ArrayList<>();
        for (Way way : Way.values()) {
            MedianAndRange rate = MedianAndRange.of(rates, round -> rateOf(way, round));
            MedianAndRange share = MedianAndRange.of(rates, round -> rateOf(way, round) / rateOf(Way.ROW_LOCKS, round));
            report.keep(way.name(), Map.of("rate", rate.median(), "share", share.median()));
            rows.add(List.of(way.label, rate.rate(), share.format("%.2f")));
        }
        report.table(List.of("Way", "Orders a second", "Share of row locks"), rows);
    }

    private static double rateOf(Way way, Map<Way, Double> round) {
        return Objects.requireNonNull(round.get(way));
    }

    /** Returns the orders a second. Each thread places at least one. */
    private double measure(Locker locker, String address, Way way, Duration duration) throws Exception {
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        long start = System.nanoTime();
        Callable<Integer> customer = () -> {
            try (Connection connection = SqlConnections.connect(address)) {
                Shop shop = new Shop(locker, connection);
                int placed = 0;
                do {
                    shop.order(way, pickItems());
                    placed++;
                } while (System.nanoTime() - start < duration.toNanos());
                return placed;
            }
        };
        try {
            long placed = 0;
            for (Future<Integer> each : pool.invokeAll(Collections.nCopies(threads, customer))) {
                placed += each.get();
            }
            orders += placed;
            return placed * 1e9 / (System.nanoTime() - start);
        } finally {
            pool.shutdownNow();
        }
    }

    private int[] pickItems() {
        return ThreadLocalRandom.current()
                .ints(0, items)
                .distinct()
                .limit(size)
                .sorted()
                .toArray();
    }
}
