package io.locker.benchmarks.server;

import io.locker.benchmarks.lab.MedianAndRange;
import io.locker.benchmarks.lab.Report;
import io.locker.benchmarks.server.ServerComparisonTrial.Contestants;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Four processes that all want one lock.
 *
 * @param threads how many threads each process has, for each column of the result
 * @param timing the rounds and the warm-up
 * @param javaOptions options for the JVMs of the processes
 */
record ContentionTrial(List<Integer> threads, ThroughputTrial timing, List<String> javaOptions) {
    private static final int PROCESSES = 4;

    void run(Report report, Contestants field) throws IOException {
        List<List<String>> rows = new ArrayList<>();
        for (ClientProcessHandle client : field.clients()) {
            if (client.contestant().queues()) {
                rows.add(row(report, field, client.contestant()));
            }
        }
        report.note(field.title() + ", " + PROCESSES + " processes on one lock: medians of " + timing.rounds()
                + " rounds of " + timing.millis() + " ms after " + timing.warmup() + " s of warm-up.");
        report.table(
                Stream.concat(
                                Stream.of("who"),
                                threads.stream().map(each -> PROCESSES + " x " + each + " threads: holds/s"))
                        .toList(),
                rows);
    }

    private List<String> row(Report report, Contestants field, ComparedClientKind contestant) throws IOException {
        String address = Objects.requireNonNull(field.clusters().get(contestant.service()))
                .address();
        List<ClientProcessHandle> processes = new ArrayList<>();
        try {
            while (processes.size() < PROCESSES) {
                processes.add(ClientProcessHandle.start(contestant, address, javaOptions));
            }
            List<String> row = new ArrayList<>(List.of(contestant.title()));
            for (int each : threads) {
                double unused = holdsPerSecond(processes, each, timing.warmup() * 1_000L);
                List<Double> rates = new ArrayList<>();
                while (rates.size() < timing.rounds()) {
                    rates.add(holdsPerSecond(processes, each, timing.millis()));
                }
                report.keep(field.title() + " contention " + each + " threads " + contestant.title(), rates);
                row.add(MedianAndRange.of(rates.stream().mapToDouble(Double::doubleValue))
                        .rate());
            }
            return row;
        } finally {
            processes.forEach(ClientProcessHandle::close);
        }
    }

    private static double holdsPerSecond(List<ClientProcessHandle> processes, int threads, long millis)
            throws IOException {
        for (ClientProcessHandle process : processes) {
            process.beginContending(threads, millis);
        }
        double sum = 0;
        for (ClientProcessHandle process : processes) {
            sum += process.awaitRound().eachSecond();
        }
        return sum;
    }
}
