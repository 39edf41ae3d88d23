package io.locker.benchmarks.server;

import io.locker.benchmarks.cluster.Cluster;
import io.locker.benchmarks.lab.MedianAndRange;
import io.locker.benchmarks.lab.Report;
import io.locker.benchmarks.lab.SystemDescription;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.opentest4j.TestAbortedException;

/**
 * Loads new servers from a new client process, as soon as a node leads. Each contestant runs alone: if they took turns,
 * the JVM of one would compile in the time of another.
 *
 * @param load how many requests at a time, and how many rounds of which length; its warm-up does not apply
 * @param serverOptions options for the JVMs of servers
 * @param clientOptions options for the JVMs of clients
 */
record ColdJvmThroughputTrial(ThroughputTrial load, List<String> serverOptions, List<String> clientOptions) {
    private static final List<String> HEAD =
            List.of("who", "cycles/s in all", "first round", "last round", "median round (least to most)");

    void run(Report report, List<ComparedClientKind> contestants, int nodes) throws IOException {
        for (int outstanding : load.shapes()) {
            String title = "cold start, nodes " + nodes + ", outstanding " + outstanding;
            List<List<String>> rows = new ArrayList<>();
            for (ComparedClientKind contestant : contestants) {
                try {
                    List<Double> rates = measure(contestant, nodes, outstanding);
                    report.keep(title + ", " + contestant.title(), rates);
                    rows.add(row(contestant, rates));
                } catch (TestAbortedException e) {
                    report.note("Skipped: " + e.getMessage());
                }
            }
            report.note(title + ": " + load.rounds() + " rounds of " + load.millis() + " ms, "
                    + SystemDescription.load() + ".");
            report.table(HEAD, rows);
        }
    }

    private List<Double> measure(ComparedClientKind contestant, int nodes, int outstanding) throws IOException {
        try (Cluster cluster = contestant.service().start(nodes, serverOptions);
                ClientProcessHandle client = ClientProcessHandle.start(contestant, cluster.address(), clientOptions)) {
            List<Double> rates = new ArrayList<>();
            for (int round = 0; round < load.rounds(); round++) {
                rates.add(client.load(outstanding, load.millis()).eachSecond());
            }
            return rates;
        }
    }

    private static List<String> row(ComparedClientKind contestant, List<Double> rates) {
        return List.of(
                contestant.title(),
                Report.rate(rates.stream().mapToDouble(rate -> rate).average().orElseThrow()),
                Report.rate(rates.get(0)),
                Report.rate(rates.get(rates.size() - 1)),
                MedianAndRange.of(rates.stream().mapToDouble(rate -> rate)).rate());
    }
}
