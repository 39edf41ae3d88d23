package io.locker.benchmarks.peers;

import io.locker.benchmarks.lab.MedianAndRange;
import io.locker.benchmarks.lab.Samples;
import io.locker.benchmarks.lab.TimedHold;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * What one library did in one round of the everyday benchmark.
 *
 * @param cycles all cycles, including those that ended after the round's time was over
 * @param rate cycles per second
 * @param gaps for turns, the nanoseconds from the start of each release to the next grant
 * @param holdsOfProcesses for turns, the holds that each process got in time
 * @param costs what all the cycles cost together
 */
record Round(long cycles, double rate, List<Long> gaps, List<Long> holdsOfProcesses, Map<Figure, Double> costs) {

    static Round ofNewNames(long cycles, long nanos) {
        return new Round(cycles, cycles * 1e9 / nanos, List.of(), List.of(), Map.of());
    }

    /**
     * Evaluates turns. The holds after {@code end} only empty the queue, and do not count for the gaps, the rate or the
     * fairness.
     *
     * @throws IllegalStateException if two holds overlap
     */
    static Round ofTurns(List<TimedHold> holds, int processes, long begin, long end) {
        List<TimedHold> ordered = holds.stream()
                .sorted(Comparator.comparingLong(hold -> hold.granted() - begin))
                .toList();
        List<TimedHold> inTime =
                ordered.stream().filter(hold -> hold.granted() - end < 0).toList();
        List<Long> gaps = new ArrayList<>();
        for (int i = 1; i < ordered.size(); i++) {
            long gap = ordered.get(i).granted() - ordered.get(i - 1).left();
            if (gap < 0) {
                throw new IllegalStateException("Two processes held the lock at the same time. former="
                        + ordered.get(i - 1) + " next=" + ordered.get(i));
            }
            if (i < inTime.size()) {
                gaps.add(gap);
            }
        }
        List<Long> counts = IntStream.range(0, processes)
                .mapToObj(process -> inTime.stream()
                        .filter(hold -> hold.process() == process)
                        .count())
                .toList();
        return new Round(holds.size(), inTime.size() * 1e9 / (end - begin), gaps, counts, Map.of());
    }

    Round withCosts(Map<Figure, Double> totals) {
        return new Round(cycles, rate, gaps, holdsOfProcesses, totals);
    }

    /** Returns the figures of several rounds of one workload. A figure that is not known is absent. */
    static Map<Figure, Double> summarize(List<Round> rounds) {
        Map<Figure, Double> figures = new EnumMap<>(Figure.class);
        double cycles = rounds.stream().mapToDouble(Round::cycles).sum();
        rounds.forEach(round -> round.costs.forEach((cost, total) -> figures.merge(cost, total / cycles, Double::sum)));
        MedianAndRange rate = MedianAndRange.of(rounds.stream().mapToDouble(Round::rate));
        figures.put(Figure.RATE, rate.median());
        figures.put(Figure.LEAST_RATE, rate.least());
        figures.put(Figure.GREATEST_RATE, rate.most());
        Samples gaps =
                Samples.of(rounds.stream().flatMap(round -> round.gaps.stream()).mapToLong(Long::longValue));
        if (gaps.count() > 0) {
            LongSummaryStatistics holds = IntStream.range(
                            0, rounds.get(0).holdsOfProcesses.size())
                    .mapToLong(process -> rounds.stream()
                            .mapToLong(round -> round.holdsOfProcesses.get(process))
                            .sum())
                    .summaryStatistics();
            figures.put(Figure.GAP_MILLIS, gaps.median() / 1e6);
            figures.put(Figure.FAIRNESS, (double) holds.getMin() / holds.getMax());
        }
        figures.values().removeIf(figure -> figure.isNaN());
        return figures;
    }
}
