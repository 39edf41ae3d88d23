package io.locker.merging;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.api.MergeOptions;
import io.locker.testkit.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LargeResultTest extends MergingFixture {

    private List<String> computeFor(int clients, String result) throws Exception {
        List<CompletableFuture<String>> calls = new ArrayList<>();
        for (int i = 0; i < clients; i++) {
            calls.add(client().singleFlight("a").getAsync(() -> afterGate(result)));
        }
        awaitWaiters("a", clients - 1);
        bytes.set(0);
        gate.complete(true);
        return outcomes(calls);
    }

    private List<String> mergeFor(int clients, String operation, int resultLength) throws Exception {
        List<CompletableFuture<String>> calls = new ArrayList<>();
        MergeOptions<String, String> options = MergeOptions.text().longestResult(resultLength);
        Hold gather = client().lock("a").acquire();
        gate.complete(true);
        for (int i = 0; i < clients; i++) {
            calls.add(client().mergePoint(
                            "a",
                            options,
                            batch -> batch.operations().forEach(one -> one.settle(afterGate("r".repeat(resultLength)))))
                    .submitAsync(operation));
        }
        awaitWaiters("a", clients);
        gather.close();
        return outcomes(calls);
    }

    @Test
    void twentyKilobytesReachThirtyClientsInLessThanThreeMegabytes() throws Exception {
        String result = "x".repeat(20_000);

        assertThat(computeFor(30, result)).containsOnly(result);
        Locker observer = client();
        Await.until("the record is removed", () -> observer.names("", "", 1).isEmpty());
        assertThat(started).hasValue(1);
        assertThat(bytes.get()).isBetween(600_000L, 3_000_000L);
    }

    @Test
    void distinctResultsWaitForRoomInTheDocument() throws Exception {
        declaredCharacters = 25_000;
        acceptedBytes = 75_000;

        assertThat(mergeFor(12, "", 10_000)).allMatch(result -> result.length() == 10_000);
        assertThat(started).hasValue(12);
        assertThat(refusals).hasValue(0);
    }

    @Test
    void largeOperationsDoNotOverflowTheDocument() throws Exception {
        assertThat(mergeFor(10, "\u65e5".repeat(59_000), 1)).containsOnly("r");
        assertThat(started).hasValue(10);
        assertThat(refusals).hasValue(0);
    }

    @Test
    void clientsComputeForThemselvesIfTheStoreRefusesTheResult() throws Exception {
        acceptedBytes = 5_000;
        String result = "x".repeat(10_000);

        assertThat(computeFor(2, result)).containsOnly(result);
        assertThat(started).hasValue(2);
    }

    @Test
    void anOperationWhoseResultIsRefusedIsNotAppliedAgain() throws Exception {
        acceptedBytes = 5_000;

        assertThat(mergeFor(2, "", 10_000)).containsOnlyOnce("OutcomeUnknownException");
        assertThat(started).hasValue(2);
    }
}
