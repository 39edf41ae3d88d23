package io.locker.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.LockTimeoutException;
import io.locker.api.OperationFailedException;
import io.locker.api.SingleFlight;
import io.locker.spi.Capability;
import io.locker.testkit.Await;
import io.locker.testkit.contract.LockSubject.Client;
import io.locker.testkit.fault.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One client computes for all who ask meanwhile, and another takes over if it is lost. */
abstract class SingleFlightContract extends ContractPart {
    private final AtomicInteger computations = new AtomicInteger();
    private final CompletableFuture<Boolean> mayEnd = new CompletableFuture<>();

    @BeforeEach
    void needsAQueue() {
        fixture().requires(Capability.FIFO);
    }

    private SingleFlight<String> flight(Client client) {
        return client.locker().singleFlight(fixture().name());
    }

    /** Asks on another thread, with a computation that waits until it may end. */
    private CompletableFuture<String> ask(Client client, Callable<String> end) {
        return fixture()
                .start(() -> flight(client).get(() -> {
                    computations.incrementAndGet();
                    Await.get(mayEnd, Duration.ofSeconds(50));
                    return end.call();
                }));
    }

    /** Returns when one of four clients computes and the others wait. */
    private List<CompletableFuture<String>> fourAsk(Callable<String> end) {
        List<CompletableFuture<String>> all = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            all.add(ask(fixture().client("asks-" + i), end));
        }
        Client looks = fixture().client("looks");
        fixture().awaitWaiters(looks, 3);
        assertThat(lockOf(looks).inspect().waiters())
                .allMatch(waiter -> waiter.purpose().equals("single flight"));
        return all;
    }

    @Test
    void oneComputesForAll() throws Exception {
        List<CompletableFuture<String>> all = fourAsk(() -> "the result");

        mayEnd.complete(true);

        for (CompletableFuture<String> one : all) {
            assertThat(Await.get(one)).isEqualTo("the result");
        }
        assertThat(computations).hasValue(1);
    }

    @Test
    void aFailureReachesAllCallers() {
        List<CompletableFuture<String>> all = fourAsk(() -> {
            throw new IllegalStateException("planned");
        });

        mayEnd.complete(true);

        for (CompletableFuture<String> one : all) {
            Await.until("the caller is notified", one::isDone);
            assertThatThrownBy(one::join)
                    .cause()
                    .isInstanceOf(OperationFailedException.class)
                    .hasMessageContaining("planned");
        }
        assertThat(computations).hasValue(1);
    }

    @Test
    void aTimeoutLeavesTheComputationToTheOthers() throws Exception {
        CompletableFuture<String> patient = ask(fixture().client("patient"), () -> "the result");
        Await.until("the computation has begun", () -> computations.get() == 1);

        assertThatThrownBy(() -> flight(fixture().client("hasty")).get(() -> "another", Duration.ofMillis(100)))
                .isInstanceOf(LockTimeoutException.class);

        mayEnd.complete(true);
        assertThat(Await.get(patient)).isEqualTo("the result");
    }

    @Test
    void whenTheComputingClientIsLostAnotherComputes() throws Exception {
        fixture().requires(Fault.CUT_OFF);
        Client victim = fixture().client("victim", SHORT_LEASE);
        CompletableFuture<String> _ = ask(victim, () -> "too late");
        Await.until("the computation has begun", () -> computations.get() == 1);
        Client other = fixture().client("other");

        victim.faults().cutOff();
        CompletableFuture<String> second = fixture().start(() -> flight(other).get(() -> "the second"));

        assertThat(Await.get(second, SHORT_LEASE.plus(Await.SOON))).isEqualTo("the second");
        victim.faults().reconnect();
        mayEnd.complete(true);
    }
}
