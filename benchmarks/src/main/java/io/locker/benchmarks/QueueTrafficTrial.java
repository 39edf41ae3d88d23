package io.locker.benchmarks;

import io.locker.benchmarks.lab.Report;
import io.locker.benchmarks.lab.Settings;
import io.locker.benchmarks.lab.Trial;
import io.locker.testsupport.QueueTrafficBytes;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** How many bytes a long queue moves between clients and PostgreSQL or Redis. */
final class QueueTrafficTrial implements Trial {
    private static final int FEW = 10;

    private final int many;

    QueueTrafficTrial(Settings settings) {
        many = Math.max(FEW, settings.number("waiters", 10_000));
    }

    @Override
    public void run(Report report) throws InterruptedException {
        List<List<String>> rows = new ArrayList<>();
        for (ServerLaunchConfig kind : List.of(PostgresLaunchConfig.PLAIN, RedisLaunchConfig.PLAIN)) {
            try (TestServer server = TestServers.own(kind);
                    FaultProxy proxy = new FaultProxy(server.port())) {
                String address = server.url().replace(":" + server.port(), ":" + proxy.port());
                for (int waiters : List.of(FEW, many)) {
                    QueueTrafficBytes bytes = QueueTrafficBytes.measure(proxy, address, waiters);
                    List<String> row = Stream.<Object>of(
                                    kind.name(),
                                    waiters,
                                    bytes.arrival(),
                                    bytes.handOver(),
                                    bytes.poll(),
                                    bytes.firstLook())
                            .map(String::valueOf)
                            .toList();
                    rows.add(row);
                    report.keep(kind.name() + " " + waiters, row);
                }
            }
        }
        report.note("Bytes in both directions.");
        report.table(List.of("store", "waiters", "arrival", "hand-over", "poll", "first look"), rows);
    }
}
