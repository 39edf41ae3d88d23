package io.locker.merging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.api.DeadlockException;
import io.locker.api.Hold;
import io.locker.api.MergeOptions;
import io.locker.api.MergePoint;
import io.locker.api.OperationFailedException;
import io.locker.api.SingleFlight;
import io.locker.api.TextCodec;
import io.locker.api.WorkerOptions;
import io.locker.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HungWorkTest extends MergingFixture {
    private static final Duration LIMIT = Duration.ofMillis(50);

    @Test
    void aBreakFailsTheHungCallerAndServesTheNext() throws Exception {
        SingleFlight<String> flight =
                client(WorkerOptions.defaults().withMaxConcurrency(1)).singleFlight("a");
        CompletableFuture<String> hung = flight.getAsync(() -> afterGate("late"));
        awaitStarted(1);
        CompletableFuture<String> next = flight.getAsync(() -> "fresh");

        client().lock("a").breakHolds("it hangs");

        assertThat(outcomes(List.of(hung, next))).containsExactly("OperationFailedException", "fresh");
    }

    @Test
    void theTimeLimitInterruptsAComputation() {
        SingleFlight<String> flight = client().singleFlight("a", TextCodec.text(), LIMIT);

        assertThatThrownBy(() -> flight.get(() -> {
                    try {
                        return gate.get().toString();
                    } finally {
                        started.incrementAndGet();
                    }
                }))
                .isInstanceOf(OperationFailedException.class)
                .hasMessageContaining("maxRunTime");
        awaitStarted(1);
    }

    @Test
    void workThatIgnoresTheInterruptIsAbandoned() throws Exception {
        Locker client = client(WorkerOptions.defaults().withMaxRunTime(LIMIT));

        assertThat(outcomes(List.of(
                        client.singleFlight("a").getAsync(() -> afterGate("late")),
                        gatedPoint(client, "b").submitAsync(""))))
                .containsExactly("OperationFailedException", "OutcomeUnknownException");
        Await.until("both locks are free", () -> client.names("", "", 1).isEmpty());
    }

    @Test
    void aCycleOfSingleFlightCallsAcrossClientsIsADeadlock() throws Exception {
        List<Locker> clients = List.of(client(), client());
        List<CompletableFuture<String>> calls = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            Locker client = clients.get(i % 2);
            String next = "f" + (i + 1) % 3;
            calls.add(client.singleFlight("f" + i)
                    .getAsync(() -> client.singleFlight(afterGate(next)).get(() -> "inner")));
        }
        awaitStarted(3);
        gate.complete(true);

        assertThat(outcomes(calls)).containsOnly("OperationFailedException");
        assertThatThrownBy(calls.get(0)::join).hasRootCauseInstanceOf(DeadlockException.class);
        Await.until("no marker is left", () -> clients.get(0).names("", "", 1).isEmpty());
    }

    @Test
    void aLongNestedWaitIsNotADeadlock() throws Exception {
        Locker client = client(WorkerOptions.defaults().withMaxConcurrency(1));
        CompletableFuture<String> outer = client.singleFlight("a")
                .getAsync(() -> client.singleFlight("b")
                        .getAsync(() -> client.singleFlight("c").get(() -> afterGate("inner")))
                        .join());
        awaitWaiters("a", 1);
        awaitWaiters("b", 1);
        gate.complete(true);

        assertThat(Await.get(outer)).isEqualTo("inner");
    }

    @Test
    void anAsynchronousCallerLeavesWithoutAffectingOthers() throws Exception {
        SingleFlight<String> flight = client().singleFlight("a");
        CompletableFuture<String> cancelled = flight.getAsync(() -> afterGate("first"));
        awaitStarted(1);
        CompletableFuture<String> patient = flight.getAsync(() -> "second");

        cancelled.cancel(true);
        assertThat(outcomes(List.of(flight.getAsync(() -> "third", LIMIT)))).containsExactly("LockTimeoutException");
        gate.complete(true);
        assertThat(Await.get(patient)).isEqualTo("first");
    }

    @Test
    void callsWithoutATimeoutOutlastAnOutage() throws Exception {
        Locker client = client();
        client.lock("reached").acquire().close();
        gate.complete(true);
        requestsToFail.set(10);

        assertThat(outcomes(List.of(
                        gatedPoint(client, "a").submitAsync(""),
                        client.singleFlight("b").getAsync(() -> "done"))))
                .containsOnly("done");
    }

    @Test
    void aBatchThatExceedsItsTimeLimitIsNotRetriedOneByOne() throws Exception {
        MergePoint<String, String> point = client(WorkerOptions.defaults().withMaxRunTime(LIMIT))
                .mergePoint("a", MergeOptions.text(), batch -> {
                    started.addAndGet(batch.operations().size());
                    gate.get();
                });

        assertThat(outcomes(
                        Stream.generate(() -> point.submitAsync("")).limit(20).toList()))
                .hasSize(20);

        assertThat(started).hasValue(20);
    }

    @Test
    void theTimeLimitFailsAnOperationThatNoOtherWorkerSaw() throws Exception {
        MergePoint<String, String> point = client(WorkerOptions.defaults().withMaxRunTime(LIMIT))
                .mergePoint("a", MergeOptions.text(), batch -> gate.get());

        assertThat(outcomes(List.of(point.submitAsync("")))).containsExactly("OperationFailedException");
    }

    /** The earlier holder may have applied the operations, and the interrupted worker cannot say so. */
    @Test
    void theTimeLimitLeavesOperationsThatWaitedUnknown() throws Exception {
        Locker earlier = client();
        Hold hold = earlier.lock("a").acquire();
        List<CompletableFuture<String>> answers = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            answers.add(client(WorkerOptions.defaults().withMaxRunTime(LIMIT))
                    .mergePoint("a", MergeOptions.text(), batch -> gate.get())
                    .submitAsync(""));
        }
        Await.until(
                "both claims wait", () -> earlier.lock("a").inspect().waiters().size() == 2);

        hold.close();

        assertThat(outcomes(answers)).containsOnly("OutcomeUnknownException");
    }

    @Test
    void aClientWhoseWorkersAllHangLogsWhyOtherNamesWait() {
        Logger logger = Logger.getLogger("io.locker.merging");
        AtomicBoolean logged = new AtomicBoolean();
        logger.setFilter(entry -> !entry.getMessage().contains("maxConcurrency=1") || !logged.getAndSet(true));
        try {
            Locker client = client(WorkerOptions.defaults().withMaxConcurrency(1));

            Await.until("the warning is logged", () -> {
                var _ = client.singleFlight("name/" + UUID.randomUUID()).getAsync(() -> afterGate(""));
                return logged.get();
            });
        } finally {
            logger.setFilter(null);
        }
    }
}
