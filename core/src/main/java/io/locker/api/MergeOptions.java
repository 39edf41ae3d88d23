package io.locker.api;

import java.util.Objects;

/**
 * The codecs and limits of a {@link MergePoint}. Instances are immutable; each setter returns a modified copy. All
 * processes that share a merge point must use the same options.
 *
 * <pre>{@code
 * MergeOptions.of(TextCodec.of(Order::toJson, Order::parse), TextCodec.text()).longestResult(200)
 * }</pre>
 *
 * <p>Lengths are counted in characters of the text that the codecs write, as {@link String#length()} does.
 *
 * @param <O> the type of the operations
 * @param <R> the type of the results
 */
public final class MergeOptions<O, R> {
    /** The maximum length of an operation, and the highest allowed limit for a result, in characters. */
    public static final int MAX_TEXT = 60_000;

    private static final Bounds DEFAULTS = new Bounds(500, 1_000, 10_000);

    private final TextCodec<O> operations;
    private final TextCodec<R> results;
    private final Bounds bounds;

    private record Bounds(int longestResult, int largestBatch, int mostWaiting) {}

    private MergeOptions(TextCodec<O> operations, TextCodec<R> results, Bounds bounds) {
        this.operations = operations;
        this.results = results;
        this.bounds = bounds;
    }

    /**
     * Creates options with codecs for the values.
     *
     * @param operations the codec for operations
     * @param results the codec for results
     * @param <O> the type of the operations
     * @param <R> the type of the results
     * @return the options
     */
    public static <O, R> MergeOptions<O, R> of(TextCodec<O> operations, TextCodec<R> results) {
        Objects.requireNonNull(operations, "operations");
        Objects.requireNonNull(results, "results");
        return new MergeOptions<>(operations, results, DEFAULTS);
    }

    /**
     * Creates options for operations and results that are text.
     *
     * @return the options
     */
    public static MergeOptions<String, String> text() {
        return of(TextCodec.text(), TextCodec.text());
    }

    /**
     * Sets the maximum length of a result. A lower limit lets a process send more operations together, because each
     * group that it sends has room for about 65,000 characters of results. An operation reserves this length plus 30,
     * so with the default, a group has at most 122 operations.
     *
     * @param characters the maximum length, from 1 to {@value #MAX_TEXT}; the default is 500
     * @return a modified copy
     * @throws IllegalArgumentException if the limit is out of range
     */
    public MergeOptions<O, R> longestResult(int characters) {
        return with(new Bounds(check("longestResult", characters, MAX_TEXT), bounds.largestBatch, bounds.mostWaiting));
    }

    /**
     * Sets the maximum number of operations in a batch. Further operations go into later batches.
     *
     * @param operations the maximum number of operations, from 1 to 100,000; the default is 1,000
     * @return a modified copy
     * @throws IllegalArgumentException if the limit is out of range
     */
    public MergeOptions<O, R> largestBatch(int operations) {
        return with(new Bounds(bounds.longestResult, check("largestBatch", operations, 100_000), bounds.mostWaiting));
    }

    /**
     * Sets the maximum number of waiting operations per client. Further operations fail at once with a
     * {@link LimitReachedException}, so that a slow worker cannot exhaust the memory.
     *
     * @param operations the maximum number of operations, from 1 to 1,000,000; the default is 10,000
     * @return a modified copy
     * @throws IllegalArgumentException if the limit is out of range
     */
    public MergeOptions<O, R> mostWaiting(int operations) {
        return with(new Bounds(bounds.longestResult, bounds.largestBatch, check("mostWaiting", operations, 1_000_000)));
    }

    private static int check(String what, int value, int most) {
        if (value < 1 || value > most) {
            throw new IllegalArgumentException(
                    "An option is out of range. " + what + "=" + value + " min=1 max=" + most);
        }
        return value;
    }

    private MergeOptions<O, R> with(Bounds changed) {
        return new MergeOptions<>(operations, results, changed);
    }

    /**
     * Returns the codec for operations.
     *
     * @return the codec
     */
    public TextCodec<O> operations() {
        return operations;
    }

    /**
     * Returns the codec for results.
     *
     * @return the codec
     */
    public TextCodec<R> results() {
        return results;
    }

    /**
     * Returns the maximum length of a result.
     *
     * @return the length in characters
     */
    public int longestResult() {
        return bounds.longestResult;
    }

    /**
     * Returns the maximum number of operations in a batch.
     *
     * @return the limit
     */
    public int largestBatch() {
        return bounds.largestBatch;
    }

    /**
     * Returns the maximum number of waiting operations per client.
     *
     * @return the limit
     */
    public int mostWaiting() {
        return bounds.mostWaiting;
    }
}
