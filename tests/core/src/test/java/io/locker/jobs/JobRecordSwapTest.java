package io.locker.jobs;

import static io.locker.jobs.JobInstances.hour;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.DistributedJob;
import io.locker.api.Hold;
import io.locker.api.JobInfo;
import io.locker.api.JobState;
import io.locker.api.OutcomeUnknownException;
import io.locker.spi.SwapResult;
import io.locker.testkit.Await;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A record that is changed without its lock loses no write, whatever becomes of the swap. */
final class JobRecordSwapTest {
    @AutoClose
    private final InterceptedJob shared = new InterceptedJob();

    private final List<Integer> started = new CopyOnWriteArrayList<>();

    private boolean tick(DistributedJob job, int number) throws InterruptedException {
        return job.runOnceFor(hour(number), hour(number + 1), hold -> started.add(number));
    }

    private static OutcomeUnknownException noResponse() {
        return new OutcomeUnknownException("The test has dropped the response.", null);
    }

    @BeforeEach
    void createTheRecords() throws InterruptedException {
        assertThat(tick(shared.other, 0)).isTrue();
    }

    private void assertThatTheTickHasRunOnce() throws InterruptedException {
        assertThat(tick(shared.other, 1)).isFalse();
        assertThat(started).containsExactly(0, 1);
        assertThat(shared.other.inspect().runs())
                .extracting(JobInfo.Run::state)
                .containsExactly(JobState.SUCCEEDED, JobState.SUCCEEDED);
        assertThat(shared.other.inspectSchedule().nextTick()).contains(hour(2));
        assertThat(shared.other.inspectSchedule().missedCount()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"~ticks", "~runs", "~schedule"})
    void aSwapWhoseResponseIsLostCountsOnce(String record) throws InterruptedException {
        shared.atNextSwapOf(record, swap -> {
            assertThat(swap.get().applied()).isTrue();
            throw noResponse();
        });

        assertThat(tick(shared.job, 1)).isTrue();

        assertThatTheTickHasRunOnce();
    }

    @ParameterizedTest
    @ValueSource(strings = {"~ticks", "~runs", "~schedule"})
    void aSwapThatArrivesAfterItsRepetitionChangesNothing(String record) throws InterruptedException {
        CompletableFuture<Supplier<SwapResult>> late = new CompletableFuture<>();
        shared.atNextSwapOf(record, swap -> {
            late.complete(swap);
            throw noResponse();
        });

        assertThat(tick(shared.job, 1)).isTrue();

        assertThat(late.join().get().applied()).isFalse();
        assertThatTheTickHasRunOnce();
    }

    @Test
    void aClaimThatArrivesAfterItsWithdrawalDoesNotUseUpTheTick() throws InterruptedException {
        CompletableFuture<Supplier<SwapResult>> late = new CompletableFuture<>();
        shared.atNextSwapOf("~ticks", swap -> {
            late.complete(swap);
            shared.time.advance(Await.SOON);
            throw noResponse();
        });

        assertThatThrownBy(() -> tick(shared.job, 1)).isInstanceOf(OutcomeUnknownException.class);
        Await.until(
                "the claim is withdrawn, and the lock is free",
                () -> LockJob.of(shared.job).client().backlog().whenSent().isDone()
                        && shared.otherClient
                                .lock(shared.name)
                                .inspect()
                                .holders()
                                .isEmpty());

        assertThat(late.join().get().applied()).isFalse();
        assertThat(tick(shared.other, 1)).isTrue();
        assertThatTheTickHasRunOnce();
    }

    @Test
    void aTickThatARivalRunsBetweenTheReadAndTheSwapIsNotRepeated() throws InterruptedException {
        shared.atNextSwapOf("", lockOfJob -> {
            assertThat(tick(shared.other, 1)).isTrue();
            return lockOfJob.get();
        });

        assertThat(tick(shared.job, 1)).isFalse();

        assertThatTheTickHasRunOnce();
    }

    @Test
    void aPauseBetweenTheReadAndTheSwapStays() throws InterruptedException {
        shared.atNextSwapOf("~schedule", swap -> {
            assertThat(shared.other.pause()).isTrue();
            return swap.get();
        });

        assertThat(tick(shared.job, 1)).isTrue();

        assertThat(shared.other.resume()).isTrue();
        assertThatTheTickHasRunOnce();
    }

    /** Released clients lock a record for each change. */
    @Test
    void aRecordThatAnotherClientHasLockedIsNotSwapped() throws InterruptedException {
        String record = shared.name + "~ticks";
        Hold held = shared.otherClient.lock(record).acquire();
        CompletableFuture<Boolean> stillHeld = CompletableFuture.supplyAsync(() -> {
            Await.until(
                    "the claim waits for the record",
                    () -> !shared.otherClient.lock(record).inspect().waiters().isEmpty());
            boolean unchanged =
                    shared.otherClient.lock(record).inspect().value().equals(held.attached());
            held.close();
            return unchanged;
        });

        assertThat(tick(shared.job, 1)).isTrue();

        assertThat(stillHeld.join()).isTrue();
        assertThatTheTickHasRunOnce();
    }
}
