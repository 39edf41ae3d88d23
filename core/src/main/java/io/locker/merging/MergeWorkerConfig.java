package io.locker.merging;

import io.locker.api.Hold;
import io.locker.api.MergeOptions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What is done with operations, and how many go at a time.
 *
 * @param kind names the form of the operations in a claim, so that a holder leaves alone what it cannot do
 * @param longestResult how long a result may be
 * @param largestBatch how many operations the worker is given at a time
 * @param mostWaiting how many operations of the client may wait
 */
record MergeWorkerConfig(String kind, int longestResult, int largestBatch, int mostWaiting, BatchWorker worker) {
    /** The kind of what is merged. */
    static final String MERGE = "merge1";
    /** The kind of a computation that one does for all; a turn there is for one computation. */
    static final String FLIGHT = "flight1";

    static MergeWorkerConfig of(MergeOptions<?, ?> options, BatchWorker worker) {
        return new MergeWorkerConfig(
                MERGE, options.longestResult(), options.largestBatch(), options.mostWaiting(), worker);
    }

    boolean isFlight() {
        return kind.equals(FLIGHT);
    }

    /** What those see who inspect the lock. */
    String purpose() {
        return isFlight() ? "single flight" : "merging";
    }

    /** Applies batches of text. */
    interface BatchWorker {

        /** Applies a batch and settles its operations, or throws and has changed nothing. */
        void apply(List<EncodedOperation> batch, Hold hold) throws Exception;

        /** Returns the context class loader for {@link #apply}. */
        @Nullable
        ClassLoader classLoader();

        Optional<Duration> maxRunTime();

        /** Reports that a turn is about to start. */
        default void onTurn() {}

        /** Runs the action that submits a turn to the program's executor, on the thread whose context it should get. */
        default void launch(Runnable submit) {
            submit.run();
        }

        /** Reports that an operator has broken the hold of the turn. */
        default void onBreak(String detail) {}
    }
}
