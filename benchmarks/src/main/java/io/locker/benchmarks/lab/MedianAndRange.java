package io.locker.benchmarks.lab;

import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;

/**
 * A figure over several rounds. Without rounds, its values are NaN.
 *
 * @param least the least value
 * @param median the middle value, or the mean of the two in the middle
 * @param most the greatest value
 * @param rounds the number of values
 */
public record MedianAndRange(double least, double median, double most, int rounds) {
    /** Between equal competitors, two rounds each would give separate ranges in one run of three. */
    private static final int ROUNDS_FOR_A_WINNER = 3;

    /** Leaves out values that are NaN. */
    public static MedianAndRange of(DoubleStream values) {
        double[] sorted = values.filter(value -> !Double.isNaN(value)).sorted().toArray();
        int count = sorted.length;
        return count == 0
                ? new MedianAndRange(Double.NaN, Double.NaN, Double.NaN, 0)
                : new MedianAndRange(
                        sorted[0], (sorted[(count - 1) / 2] + sorted[count / 2]) / 2, sorted[count - 1], count);
    }

    public static <R> MedianAndRange of(List<R> rounds, ToDoubleFunction<R> figure) {
        return of(rounds.stream().mapToDouble(figure));
    }

    /** Returns whether both have enough rounds to name a winner, and all values here exceed all of the other. */
    public boolean isAbove(MedianAndRange other) {
        return Math.min(rounds, other.rounds) >= ROUNDS_FOR_A_WINNER && least > other.most;
    }

    /** Returns the reciprocal values, which turn a time into a speed. */
    public MedianAndRange inverse() {
        return new MedianAndRange(1 / most, 1 / median, 1 / least, rounds);
    }

    /** Formats a rate. */
    public String rate() {
        return format("%,.0f");
    }

    /** Formats the median with a pattern of {@link String#format}, and the range if there are several rounds. */
    public String format(String pattern) {
        return Report.format(pattern, median)
                + (rounds < 2
                        ? ""
                        : " (" + Report.format(pattern, least) + " to " + Report.format(pattern, most) + ")");
    }
}
