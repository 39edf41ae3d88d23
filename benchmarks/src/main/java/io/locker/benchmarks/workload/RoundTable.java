package io.locker.benchmarks.workload;

import io.locker.benchmarks.lab.MedianAndRange;
import io.locker.benchmarks.lab.Report;
import io.locker.benchmarks.lab.Samples;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** Prints the rounds of several competitors as a table, and keeps their figures. */
public final class RoundTable {
    private static final List<String> UNCONTENDED = List.of(
            "who",
            "cycles/s (least to most)",
            "acquire p50 µs (least to most)",
            "acquire p99 µs",
            "cycle p50 / p99 µs",
            "allocated bytes/cycle",
            "processor µs/cycle");

    private static final List<String> CONTENDED = List.of(
            "who",
            "holds/s (least to most)",
            "hand-overs to another thread/s",
            "to another process",
            "to another process p50 / p99 ms",
            "within a process p50 / p99 ms",
            "wait p50 / p99 / max ms",
            "fairness",
            "allocated bytes/hold",
            "processor µs/hold");

    private final Report report;
    private final String title;
    private final Map<String, List<Round>> rows = new LinkedHashMap<>();

    /** The title begins the keys in the report's JSON. */
    public RoundTable(Report report, String title) {
        this.report = report;
        this.title = title;
    }

    public void add(String who, List<Round> rounds) {
        rows.put(who, rounds);
        for (int i = 0; i < rounds.size(); i++) {
            report.keep(title + " " + who + " round " + (i + 1), rounds.get(i).figures());
        }
    }

    /** Prints the table for a workload, and names the winner if there is one. */
    public void print(Workload workload) {
        boolean shared = workload.names() == Workload.Names.SHARED;
        List<List<String>> lines = new ArrayList<>();
        rows.forEach((who, rounds) -> lines.add(shared ? contended(who, rounds) : uncontended(who, rounds)));
        report.table(shared ? CONTENDED : UNCONTENDED, lines);
        if (rows.size() > 1) {
            report.note("The highest rate: " + winner(Round::rate) + "."
                    + (shared ? "" : " The shortest acquire: " + winner(round -> -acquireMicros(round)) + "."));
        }
    }

    private String winner(ToDoubleFunction<Round> figure) {
        Map<String, MedianAndRange> ranges = new LinkedHashMap<>();
        rows.forEach((who, rounds) -> ranges.put(who, MedianAndRange.of(rounds, figure)));
        return ranges.entrySet().stream()
                .filter(one ->
                        ranges.values().stream().filter(one.getValue()::isAbove).count() == ranges.size() - 1)
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse("no winner");
    }

    private static double acquireMicros(Round round) {
        return round.acquires().count() == 0 ? Double.NaN : round.acquires().median() / 1e3;
    }

    private static List<String> uncontended(String who, List<Round> rounds) {
        Samples cycles = Samples.pool(rounds, Round::cycles);
        return List.of(
                who,
                MedianAndRange.of(rounds, Round::rate).rate(),
                MedianAndRange.of(rounds, RoundTable::acquireMicros).format("%.1f"),
                Report.micros(Samples.pool(rounds, Round::acquires).percentile(99)),
                Report.micros(cycles.median()) + " / " + Report.micros(cycles.percentile(99)),
                bytes(rounds),
                processorMicros(rounds));
    }

    private static List<String> contended(String who, List<Round> rounds) {
        Samples waits = Samples.pool(rounds, Round::acquires);
        return List.of(
                who,
                MedianAndRange.of(rounds, Round::rate).rate(),
                Report.rate(median(rounds, round -> round.rate() * round.turns().toAnotherThread())),
                Math.round(100 * median(rounds, round -> round.turns().toAnotherClient())) + " %",
                middleAndTail(Samples.pool(rounds, round -> round.turns().betweenClients())),
                middleAndTail(Samples.pool(rounds, round -> round.turns().betweenThreads())),
                middleAndTail(waits) + " / " + Report.millis(waits.max()),
                Report.ratio(median(rounds, Round::fairness)),
                bytes(rounds),
                processorMicros(rounds));
    }

    private static String bytes(List<Round> rounds) {
        return Report.format("%,.0f", median(rounds, Round::bytesPerCycle));
    }

    private static String processorMicros(List<Round> rounds) {
        return Report.format("%,.0f", median(rounds, Round::processorNanosPerCycle) / 1e3);
    }

    private static double median(List<Round> rounds, ToDoubleFunction<Round> figure) {
        return MedianAndRange.of(rounds, figure).median();
    }

    private static String middleAndTail(Samples samples) {
        return samples.count() == 0
                ? "-"
                : Report.millis(samples.median()) + " / " + Report.millis(samples.percentile(99));
    }
}
