package io.locker.benchmarks.server;

import io.locker.benchmarks.cluster.Cluster;
import io.locker.benchmarks.lab.Report;
import io.locker.benchmarks.lab.Samples;
import io.locker.benchmarks.server.ClientProcessHandle.FailoverObservation;
import io.locker.benchmarks.server.ServerComparisonTrial.Contestants;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * From the kill of the process that leads to the next grant, of a client that tries on.
 *
 * @param kills how often
 */
record FailoverTrial(int kills) {
    private static final int BEFORE_SECONDS = 3;
    private static final int AFTER_SECONDS = 12;

    void run(Report report, Contestants field) throws IOException, InterruptedException {
        Map<ComparedClientKind, List<Long>> nanos = new EnumMap<>(ComparedClientKind.class);
        for (int round = 0; round < kills; round++) {
            for (ClientProcessHandle client : field.clients()) {
                if (client.contestant() != ComparedClientKind.LOCKER_LINE) {
                    Cluster cluster = field.clusters().get(client.contestant().service());
                    long took = kill(client, Objects.requireNonNull(cluster));
                    nanos.computeIfAbsent(client.contestant(), first -> new ArrayList<>())
                            .add(took);
                }
            }
        }
        report.note(field.title() + ", from the kill of the leader to the next grant of a client that tries on: "
                + kills + " kills.");
        List<List<String>> rows = new ArrayList<>();
        nanos.forEach((contestant, took) -> {
            Samples all = Samples.of(took.stream().mapToLong(Long::longValue));
            report.keep(field.title() + " failover " + contestant.title(), took);
            rows.add(List.of(contestant.title(), Report.millis(all.median()), Report.millis(all.max())));
        });
        report.table(List.of("who", "next grant p50 ms", "longest ms"), rows);
    }

    private static long kill(ClientProcessHandle client, Cluster cluster) throws IOException, InterruptedException {
        client.tryOn();
        TimeUnit.SECONDS.sleep(BEFORE_SECONDS);
        Cluster.Node leader = cluster.leader();
        long killed = System.nanoTime();
        leader.server().kill();
        TimeUnit.SECONDS.sleep(AFTER_SECONDS);
        FailoverObservation tried = client.stop();
        leader.server().restart();
        if (tried.silenceEnd() - killed < 0) {
            throw new IllegalStateException("The longest silence was before the kill; the results are invalid."
                    + " who=" + client.contestant().title() + " tried=" + tried);
        }
        return tried.silenceEnd() - killed;
    }
}
