package io.locker.benchmarks;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.benchmarks.lab.Report;
import io.locker.benchmarks.lab.ScratchDirectory;
import io.locker.benchmarks.lab.Settings;
import io.locker.benchmarks.lab.Trial;
import io.locker.testkit.Await;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The processor time of a process whose clients each hold one lock and do nothing. The store's time is left out. */
final class IdleClientTrial implements Trial {
    private final Settings settings;
    private final int most;
    private final Duration time;
    private final List<List<String>> rows = new ArrayList<>();

    IdleClientTrial(Settings settings) {
        this.settings = settings;
        most = settings.number("clients", 500);
        time = Duration.ofSeconds(settings.number("seconds", 8));
        settings.directory();
    }

    @Override
    public void run(Report report) throws Exception {
        try (ScratchDirectory scratch = ScratchDirectory.in(settings.directory());
                TestServer redis = TestServers.own(RedisLaunchConfig.PLAIN);
                TestServer postgres =
                        TestServers.own(PostgresLaunchConfig.PLAIN.with("max_connections=" + (4 * most + 20)))) {
            for (String address : List.of(scratch.locks(), redis.url(), postgres.url())) {
                measure(address, most); // first, because it warms the code up
                measure(address, Math.max(1, most / 10));
            }
        }
        report.table(List.of("backend", "clients", "% of a processor", "% for each"), rows);
        report.keep("rows", rows);
    }

    private void measure(String address, int count) throws InterruptedException {
        List<Locker> clients = new ArrayList<>();
        List<Hold> holds = new ArrayList<>();
        try {
            for (int i = 0; i < count; i++) {
                clients.add(Locker.open(address));
                holds.add(clients.get(i).lock("idle/" + i).acquire());
            }
            Await.letPass(time);
            long before = processorNanos();
            Await.letPass(time);
            double percent = 100.0 * (processorNanos() - before) / time.toNanos();
            holds.forEach(Hold::check);
            rows.add(List.of(
                    address.substring(0, address.indexOf(':') + 1),
                    Integer.toString(count),
                    String.format(Locale.ROOT, "%.1f", percent),
                    String.format(Locale.ROOT, "%.3f", percent / count)));
        } finally {
            holds.forEach(Hold::close);
            clients.forEach(Locker::close);
        }
    }

    private static long processorNanos() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
    }
}
