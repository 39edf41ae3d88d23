package io.locker.benchmarks.workload;

import io.locker.benchmarks.lab.Samples;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.stream.LongStream;

/**
 * What one competitor did in one round. Durations are in nanoseconds.
 *
 * <p>Cycles that are granted after the round's time only empty the queue. They count for nothing but
 * {@link #allCycles}.
 *
 * @param allCycles the cycles by which costs are divided
 * @param allocated the bytes that the processes allocated
 * @param processorNanos their processor time, with the compilers and the garbage collector
 * @param rate cycles per second
 * @param fairness the fewest cycles of a thread, divided by the most
 * @param acquires how long each acquire took
 * @param cycles how long each cycle took
 * @param turns how holds followed each other; empty unless all threads share one lock
 */
public record Round(
        long allCycles,
        long allocated,
        long processorNanos,
        double rate,
        double fairness,
        Samples acquires,
        Samples cycles,
        Turns turns) {
    private static final int TIMES_OF_A_CYCLE = 4;

    /**
     * The gaps from the start of a release to the next grant.
     *
     * @param gaps all of them, whoever got the lock
     * @param betweenClients those after which a waiting thread of another client had the lock
     * @param betweenThreads those after which another waiting thread of the same client had it
     * @param toAnotherClient the part of the grants that went to another client, from 0 to 1
     * @param toAnotherThread the part that went to another thread of any client
     */
    public record Turns(
            Samples gaps,
            Samples betweenClients,
            Samples betweenThreads,
            double toAnotherClient,
            double toAnotherThread) {}

    /** The times count from the beginning of the round, and threads are numbered across clients. */
    private record Cycle(int client, int thread, long asked, long granted, long left, long released) {}

    /**
     * Evaluates the timings of all processes.
     *
     * @throws IllegalStateException if two holds of a shared lock overlap
     */
    static Round of(Workload workload, List<LoadGenerator.Timings> processes, Duration time) {
        List<Cycle> all = new ArrayList<>();
        long begin = processes.get(0).begin();
        int thread = 0;
        for (LoadGenerator.Timings process : processes) {
            for (long[] times : process.threads()) {
                for (int i = 0; i < times.length; i += TIMES_OF_A_CYCLE) {
                    all.add(new Cycle(
                            thread / workload.threads(),
                            thread,
                            times[i] - begin,
                            times[i + 1] - begin,
                            times[i + 2] - begin,
                            times[i + 3] - begin));
                }
                thread++;
            }
        }
        long end = Math.min(
                time.toNanos(), all.stream().mapToLong(Cycle::released).max().orElseThrow());
        List<Cycle> inTime = all.stream().filter(cycle -> cycle.granted <= end).toList();
        long[] counts = new long[thread];
        inTime.forEach(cycle -> counts[cycle.thread]++);
        LongSummaryStatistics perThread = Arrays.stream(counts).summaryStatistics();
        return new Round(
                all.size(),
                processes.stream().mapToLong(LoadGenerator.Timings::allocated).sum(),
                processes.stream()
                        .mapToLong(LoadGenerator.Timings::processorNanos)
                        .sum(),
                inTime.size() * 1e9 / end,
                (double) perThread.getMin() / Math.max(1, perThread.getMax()),
                Samples.of(inTime.stream().mapToLong(cycle -> cycle.granted - cycle.asked)),
                Samples.of(inTime.stream().mapToLong(cycle -> cycle.released - cycle.asked)),
                turns(workload.names() == Workload.Names.SHARED ? all : List.of(), end));
    }

    private static Turns turns(List<Cycle> holds, long end) {
        List<Cycle> ordered = holds.stream()
                .sorted(Comparator.comparingLong(Cycle::granted).thenComparingLong(Cycle::left))
                .toList();
        LongStream.Builder gaps = LongStream.builder();
        LongStream.Builder betweenClients = LongStream.builder();
        LongStream.Builder betweenThreads = LongStream.builder();
        double toAnotherClient = 0;
        double toAnotherThread = 0;
        for (int i = 1; i < ordered.size(); i++) {
            Cycle former = ordered.get(i - 1);
            Cycle next = ordered.get(i);
            long gap = next.granted - former.left;
            if (gap < 0) {
                throw new IllegalStateException("Two holders had the lock at once; the results are invalid. former="
                        + former + " next=" + next);
            }
            if (next.granted <= end) {
                gaps.add(gap);
                toAnotherClient += next.client == former.client ? 0 : 1;
                toAnotherThread += next.thread == former.thread ? 0 : 1;
                if (next.asked < former.left) {
                    (next.client == former.client ? betweenThreads : betweenClients).add(gap);
                }
            }
        }
        Samples all = Samples.of(gaps.build());
        int count = Math.max(1, all.count());
        return new Turns(
                all,
                Samples.of(betweenClients.build()),
                Samples.of(betweenThreads.build()),
                toAnotherClient / count,
                toAnotherThread / count);
    }

    double bytesPerCycle() {
        return (double) allocated / allCycles;
    }

    double processorNanosPerCycle() {
        return (double) processorNanos / allCycles;
    }

    /** Returns the figures for a report's JSON. */
    public Map<String, Object> figures() {
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("cyclesEachSecond", rate);
        all.put("fairness", fairness);
        all.put("bytesPerCycle", bytesPerCycle());
        all.put("processorNanosPerCycle", processorNanosPerCycle());
        all.put("acquireNanos", acquires.percentiles());
        all.put("cycleNanos", cycles.percentiles());
        if (turns.gaps.count() > 0) {
            all.put("changesEachSecond", rate * turns.toAnotherThread);
            all.put("shareToAnotherProcess", turns.toAnotherClient);
            all.put("betweenProcessesNanos", turns.betweenClients.percentiles());
            all.put("betweenThreadsNanos", turns.betweenThreads.percentiles());
        }
        return all;
    }
}
