package io.locker.benchmarks.crowd;

import io.locker.benchmarks.cluster.LockerDeployment;
import io.locker.benchmarks.lab.Report;
import io.locker.benchmarks.lab.Settings;
import io.locker.benchmarks.lab.Trial;
import io.locker.testkit.Await;
import io.locker.testsupport.server.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.logging.LogManager;

/**
 * Kills the leader of three nodes that have many held locks and the heap of a pod, and counts the lost holds.
 *
 * <p>By default, it kills and restarts the leader three times, while 100 Java clients hold 100,000 locks in 3,000
 * sessions. It observes each failover for a lease. The nodes have the heap and the collector of a pod of
 * {@code deploy/kubernetes/locker.yaml}. Nothing enforces the pod's limit, so compare the peak memory with
 * {@code --memory}. {@code --collector=Serial} is what Java would choose in such a pod.
 */
public final class LoadedFailoverTrial implements Trial {
    private final List<String> javaOptions = new ArrayList<>();
    private final HoldingClients.Size size;
    private final int kills;

    /** Reads the settings. */
    public LoadedFailoverTrial(Settings settings) {
        javaOptions.add("-XX:MaxRAM=" + settings.text("memory", "1g"));
        javaOptions.add("-XX:MaxRAMPercentage=60"); // as in the Dockerfile
        javaOptions.add("-XX:+Use"
                + settings.choices("collector", "G1", List.of("G1", "Serial")).get(0) + "GC");
        javaOptions.add("-XX:+ExitOnOutOfMemoryError");
        javaOptions.addAll(settings.words("server-options"));
        size = new HoldingClients.Size(
                settings.number("clients", 100),
                settings.number("sessions", 3_000),
                settings.number("locks", 100_000),
                settings.seconds("lease", 30));
        kills = settings.number("kills", 3);
    }

    @Override
    public void run(Report report) throws Exception {
        LogManager.getLogManager().reset();
        try (LockerDeployment cluster = LockerDeployment.startWithoutProxies(javaOptions);
                HoldingClients clients = new HoldingClients(size)) {
            cluster.awaitHealthy();
            clients.acquire(cluster.address());
            report.note("Each node has " + String.join(" ", javaOptions) + ".");
            report.note(clients.describe());
            List<List<String>> rows = new ArrayList<>();
            try {
                for (int kill = 1; kill <= kills; kill++) {
                    rows.add(failOver(kill, cluster, clients));
                }
            } finally {
                report.table(
                        List.of(
                                "Failover",
                                "Holds lost so far",
                                "All sessions renewed or lost, s",
                                "Peak memory of a node, MiB"),
                        rows);
            }
            report.keep("failovers", rows);
            report.keep("lost holds", clients.lost());
            cluster.awaitHealthy();
        }
    }

    /** Restarts the node at once, as Kubernetes does, and observes the holds for at least a lease. */
    private List<String> failOver(int number, LockerDeployment cluster, HoldingClients clients) throws IOException {
        cluster.awaitHealthy();
        long peak = peakMebibytes(cluster);
        TestServer leader = cluster.leader();
        leader.kill();
        long killedAt = System.nanoTime();
        CompletableFuture<Void> restarted = CompletableFuture.runAsync(leader::restart);
        Await.until(
                size.lease().plus(Await.EVENTUALLY),
                "each session is renewed or lost",
                () -> clients.areSettledSince(killedAt));
        long settled = System.nanoTime() - killedAt;
        Await.letPass(Duration.ofNanos(Math.max(0, size.lease().toNanos() - settled)));
        restarted.join();
        return List.of(
                Integer.toString(number),
                Long.toString(clients.lost()),
                Report.format("%.1f", settled / 1e9),
                Long.toString(Math.max(peak, peakMebibytes(cluster))));
    }

    /** Returns the largest resident size that a running node has had, according to Linux. */
    private static long peakMebibytes(LockerDeployment cluster) throws IOException {
        long kibibytes = 0;
        for (long pid :
                cluster.servers().stream().flatMap(node -> node.pids().stream()).toList()) {
            for (String line : Files.readAllLines(Path.of("/proc", Long.toString(pid), "status"))) {
                if (line.startsWith("VmHWM:")) {
                    kibibytes = Math.max(kibibytes, Long.parseLong(line.replaceAll("\\D", "")));
                }
            }
        }
        return kibibytes / 1_024;
    }
}
