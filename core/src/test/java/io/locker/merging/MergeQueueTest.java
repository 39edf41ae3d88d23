package io.locker.merging;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.Hold;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** An outcome arrives after a timeout has given its operation up, but before the caller has its exception. */
class MergeQueueTest {
    private final MergeQueue queue = new MergeQueue(MergeContext.of(new FakeLock().claims("a"), "a"), FakeLock.NAME);
    private final Submission operation =
            Objects.requireNonNull(queue.add("1", MergeWorkerConfig.of(Shop.NUMBERS, new IdleWorker()), true));

    @Test
    void aLateFailureDoesNotReplaceTheTimeout() {
        queue.giveUp(operation);

        queue.complete(operation, OperationOutcome.failure("The operation has had its answer."));

        assertThat(operation.answer()).isNotDone();
    }

    private static final class IdleWorker implements MergeWorkerConfig.BatchWorker {
        @Override
        public void apply(List<EncodedOperation> batch, Hold hold) {}

        @Override
        public ClassLoader classLoader() {
            return getClass().getClassLoader();
        }

        @Override
        public Optional<Duration> maxRunTime() {
            return Optional.empty();
        }
    }
}
