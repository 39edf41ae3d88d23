package io.locker.benchmarks.peers;

import io.locker.benchmarks.lab.ContentionResult;
import io.locker.benchmarks.lab.MedianAndRange;
import io.locker.benchmarks.lab.Report;
import io.locker.benchmarks.lab.Samples;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** How rounds on one lock are written down. */
final class ContentionTable {
    static final List<String> HEAD = List.of(
            "who",
            "holds/s (least to most)",
            "hand-overs to another thread/s",
            "to another process",
            "to another process p50 / p99 ms",
            "within a process p50 / p99 ms",
            "wait p50 / p99 / max ms",
            "fairness");

    private ContentionTable() {}

    static List<String> row(String who, List<ContentionResult> rounds) {
        Samples waits = pooled(rounds, ContentionResult::waits);
        return List.of(
                who,
                MedianAndRange.of(rounds.stream().mapToDouble(ContentionResult::holdsEachSecond))
                        .rate(),
                Report.rate(MedianAndRange.of(rounds.stream().mapToDouble(ContentionResult::changesEachSecond))
                        .median()),
                Math.round(100
                                * MedianAndRange.of(
                                                rounds.stream().mapToDouble(ContentionResult::shareToAnotherProcess))
                                        .median())
                        + " %",
                middleAndTail(pooled(rounds, ContentionResult::betweenProcesses)),
                middleAndTail(pooled(rounds, ContentionResult::betweenThreads)),
                middleAndTail(waits) + " / " + Report.millis(waits.max()),
                Report.ratio(MedianAndRange.of(rounds.stream().mapToDouble(ContentionResult::fairness))
                        .median()));
    }

    private static Samples pooled(List<ContentionResult> rounds, Function<ContentionResult, Samples> part) {
        return Samples.of(rounds.stream().flatMapToLong(round -> part.apply(round).stream()));
    }

    private static String middleAndTail(Samples samples) {
        return samples.count() == 0
                ? "-"
                : Report.millis(samples.median()) + " / " + Report.millis(samples.percentile(99));
    }

    static Map<String, Object> figures(ContentionResult round) {
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("holdsEachSecond", round.holdsEachSecond());
        all.put("changesEachSecond", round.changesEachSecond());
        all.put("shareToAnotherProcess", round.shareToAnotherProcess());
        all.put("fairness", round.fairness());
        all.put("betweenProcessesNanos", round.betweenProcesses().percentiles());
        all.put("betweenThreadsNanos", round.betweenThreads().percentiles());
        all.put("waitNanos", round.waits().percentiles());
        return all;
    }
}
