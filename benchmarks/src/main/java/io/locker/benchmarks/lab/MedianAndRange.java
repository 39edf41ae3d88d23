package io.locker.benchmarks.lab;

import java.util.stream.DoubleStream;

/**
 * A figure of several rounds.
 *
 * @param least the least of them
 * @param median the one in the middle
 * @param most the greatest
 */
public record MedianAndRange(double least, double median, double most) {

    public static MedianAndRange of(DoubleStream rounds) {
        double[] sorted = rounds.sorted().toArray();
        return new MedianAndRange(sorted[0], sorted[(sorted.length - 1) / 2], sorted[sorted.length - 1]);
    }

    /** Writes how often per second something happened. */
    public String rate() {
        return Report.rate(median) + " (" + Report.rate(least) + " to " + Report.rate(most) + ")";
    }
}
