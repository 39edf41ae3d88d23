package io.locker.internal.store;

import io.locker.api.LockException;
import io.locker.spi.StoreBackend;
import io.locker.spi.Swap;
import io.locker.spi.SwapResult;
import io.locker.spi.UncontendedRelease;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A {@link StoreBackend} that can take the writes of many locks from one thread, in a few round trips. A multi-lock
 * sends its tries and its releases in this way. On any other store, the client sends them from a few threads.
 */
public interface BatchingStore {

    /** Returns the maximum number of writes in one call; 1 if the store cannot batch at present. No I/O. */
    int maxBatch();

    /**
     * Performs writes of different locks, each as {@link StoreBackend#compareAndSet} or {@link StoreBackend#release}
     * would. The batch need not be atomic. The call blocks for at most the request timeout, and may overlap with
     * others. A refused write may take a further request to read its record.
     *
     * @param writes from 2 to {@link #maxBatch} writes
     * @return the outcome of each write, in the same order
     * @throws LockException if the failure of a single write would describe all of them. If it comes early and nothing
     *     has changed, the client sends each write alone, because one lock may have caused it
     */
    List<Outcome> writeAll(List<Write> writes);

    /**
     * One write of a batch.
     *
     * @param release the same write, if it need not wait for the disk; else null
     */
    record Write(Swap swap, @Nullable UncontendedRelease release) {}

    /** What a single call of the write would have returned or thrown. At most one component is present. */
    record Outcome(@Nullable SwapResult result, @Nullable LockException failure) {
        /** The outcome of a write that has certainly changed nothing, and that the client now sends alone. */
        public static final Outcome LEFT_OUT = new Outcome(null, null);

        public static Outcome of(SwapResult result) {
            return new Outcome(result, null);
        }

        public static Outcome failed(LockException failure) {
            return new Outcome(null, failure);
        }

        /** Returns the outcomes of a batch from the results by position. A write without a result was left out. */
        public static List<Outcome> byPosition(Map<Integer, SwapResult> results, int writes) {
            return IntStream.range(0, writes)
                    .mapToObj(position -> new Outcome(results.get(position), null))
                    .toList();
        }
    }
}
