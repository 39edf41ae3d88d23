package io.locker.api;

import java.util.Objects;

/**
 * How the values of a {@link MergePoint} travel, and how much it takes at a time. Immutable; each method returns a
 * changed copy. All processes that share a merge point use the same options.
 *
 * <pre>{@code
 * MergeOptions.of(TextCodec.of(Order::toJson, Order::parse), TextCodec.text()).longestResult(200)
 * }</pre>
 *
 * <p>Lengths are counted in characters of the text that the codecs write, as {@link String#length()} does.
 *
 * @param <O> what is submitted
 * @param <R> what comes of it
 */
public final class MergeOptions<O, R> {
    /** The greatest length of an operation, and the greatest that can be allowed for a result, in characters. */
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
     * Makes options with codecs for the values.
     *
     * @param operations how operations travel
     * @param results how results travel
     * @param <O> what is submitted
     * @param <R> what comes of it
     * @return the options
     */
    public static <O, R> MergeOptions<O, R> of(TextCodec<O> operations, TextCodec<R> results) {
        Objects.requireNonNull(operations, "operations");
        Objects.requireNonNull(results, "results");
        return new MergeOptions<>(operations, results, DEFAULTS);
    }

    /**
     * Makes options for operations and results that are text.
     *
     * @return the options
     */
    public static MergeOptions<String, String> text() {
        return of(TextCodec.text(), TextCodec.text());
    }

    /**
     * Sets how long a result may be. The shorter, the more operations of one process travel together: 60,000 characters
     * are kept free for the results of one journey.
     *
     * @param characters 1 to {@value #MAX_TEXT}; 500 if never set
     * @return a changed copy
     * @throws IllegalArgumentException if it is out of bounds
     */
    public MergeOptions<O, R> longestResult(int characters) {
        return with(new Bounds(check("longestResult", characters, MAX_TEXT), bounds.largestBatch, bounds.mostWaiting));
    }

    /**
     * Sets how many operations the worker is given at a time. What is more comes in further batches.
     *
     * @param operations 1 to 100,000; 1,000 if never set
     * @return a changed copy
     * @throws IllegalArgumentException if it is out of bounds
     */
    public MergeOptions<O, R> largestBatch(int operations) {
        return with(new Bounds(bounds.longestResult, check("largestBatch", operations, 100_000), bounds.mostWaiting));
    }

    /**
     * Sets how many operations of one client may wait at a time. What is more is refused at once with a
     * {@link LimitReachedException}, so that a worker that is too slow does not fill the memory.
     *
     * @param operations 1 to 1,000,000; 10,000 if never set
     * @return a changed copy
     * @throws IllegalArgumentException if it is out of bounds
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
     * Returns how operations travel.
     *
     * @return the codec
     */
    public TextCodec<O> operations() {
        return operations;
    }

    /**
     * Returns how results travel.
     *
     * @return the codec
     */
    public TextCodec<R> results() {
        return results;
    }

    /**
     * Returns how long a result may be.
     *
     * @return the greatest length in characters
     */
    public int longestResult() {
        return bounds.longestResult;
    }

    /**
     * Returns how many operations the worker is given at a time.
     *
     * @return the greatest number
     */
    public int largestBatch() {
        return bounds.largestBatch;
    }

    /**
     * Returns how many operations of one client may wait at a time.
     *
     * @return the greatest number
     */
    public int mostWaiting() {
        return bounds.mostWaiting;
    }
}
