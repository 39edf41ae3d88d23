package io.locker.merging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.LockTimeoutException;
import io.locker.api.MergeOptions;
import io.locker.api.OperationFailedException;
import io.locker.api.SingleFlight;
import io.locker.api.TextCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(180)
class SingleFlightTest {
    private final FakeLock lock = new FakeLock();
    private final AtomicInteger computations = new AtomicInteger();
    private final List<Thread> callers = new ArrayList<>();
    private final CountDownLatch begun = new CountDownLatch(1);
    private final CountDownLatch mayEnd = new CountDownLatch(1);

    private static SingleFlight<String> flight(MergePointRegistry client) {
        return new ClientSingleFlight<>(client, FakeLock.NAME, TextCodec.text());
    }

    private String compute() throws InterruptedException {
        computations.incrementAndGet();
        begun.countDown();
        assertThat(mayEnd.await(20, TimeUnit.SECONDS)).isTrue();
        return "result " + computations.get();
    }

    private CompletableFuture<String> ask(SingleFlight<String> flight, Callable<String> computation) {
        CompletableFuture<String> answer = new CompletableFuture<>();
        Thread thread = new Thread(() -> {
            try {
                answer.complete(flight.get(computation));
            } catch (Exception e) {
                answer.completeExceptionally(e);
            }
        });
        thread.setDaemon(true);
        thread.start();
        callers.add(thread);
        return answer;
    }

    private static boolean awaitsTheResult(Thread caller) {
        return Arrays.stream(caller.getStackTrace())
                .anyMatch(frame -> frame.getClassName().equals(ResultWaiter.class.getName()));
    }

    @Test
    void oneCallerComputesTheResultForAll() throws Exception {
        List<CompletableFuture<String>> all = new ArrayList<>();
        all.add(ask(flight(lock.client("a")), this::compute));
        assertThat(begun.await(20, TimeUnit.SECONDS)).isTrue();
        for (String name : List.of("b", "c", "d")) {
            MergePointRegistry client = lock.client(name);
            for (int i = 0; i < 20; i++) {
                all.add(ask(flight(client), this::compute));
            }
        }
        lock.awaitWaiters(3);
        while (!callers.stream().allMatch(SingleFlightTest::awaitsTheResult)) {
            Thread.onSpinWait();
        }
        mayEnd.countDown();

        for (CompletableFuture<String> one : all) {
            assertThat(one.get(20, TimeUnit.SECONDS)).isEqualTo("result 1");
        }
        assertThat(computations).hasValue(1);
        assertThat(lock.works).hasSize(4);
        assertThat(lock.announcements).containsOnly(true);
        assertThat(lock.settles).as("the result leaves with the first request").containsExactly(3);
    }

    @Test
    void aWaiterThatTheHolderMissedGetsTheResultToo() throws Exception {
        lock.resultsMayArrive = new CompletableFuture<>();
        mayEnd.countDown();
        CompletableFuture<String> first = ask(flight(lock.client("a")), this::compute);
        lock.conditionalSettleBegun.get(20, TimeUnit.SECONDS);
        CompletableFuture<String> missed = ask(flight(lock.client("b")), this::compute);
        lock.awaitWaiters(1);
        assertThat(first).as("told before all are known").isNotDone();

        lock.resultsMayArrive.complete(true);

        assertThat(first.get(20, TimeUnit.SECONDS)).isEqualTo("result 1");
        assertThat(missed.get(20, TimeUnit.SECONDS)).isEqualTo("result 1");
    }

    @Test
    void aLaterCallStartsANewComputation() throws Exception {
        mayEnd.countDown();
        SingleFlight<String> flight = flight(lock.client("a"));

        assertThat(flight.get(this::compute)).isEqualTo("result 1");
        assertThat(flight.get(this::compute)).isEqualTo("result 2");
    }

    @Test
    void aFailureReachesAllCallers() throws Exception {
        CompletableFuture<String> one = ask(flight(lock.client("a")), () -> {
            compute();
            throw new IllegalStateException("no data");
        });
        assertThat(begun.await(20, TimeUnit.SECONDS)).isTrue();
        CompletableFuture<String> other = ask(flight(lock.client("b")), this::compute);
        lock.awaitWaiters(1);
        mayEnd.countDown();

        for (CompletableFuture<String> each : List.of(one, other)) {
            assertThatThrownBy(() -> each.get(20, TimeUnit.SECONDS))
                    .isInstanceOf(ExecutionException.class)
                    .cause()
                    .isInstanceOf(OperationFailedException.class)
                    .hasMessageContaining("no data");
        }
        assertThat(computations).hasValue(1);
    }

    @Test
    void aCallersTimeoutLeavesTheOthersWaiting() throws Exception {
        MergePointRegistry client = lock.client("a");
        CompletableFuture<String> patient = ask(flight(client), this::compute);
        assertThat(begun.await(20, TimeUnit.SECONDS)).isTrue();

        assertThatThrownBy(() -> flight(client).get(this::compute, Duration.ofMillis(20)))
                .isInstanceOf(LockTimeoutException.class)
                .hasMessageEndingWith("worker=this process");
        assertThat(lock.inspectors).as("the timer's thread does no I/O").containsExactly(Thread.currentThread());
        mayEnd.countDown();
        assertThat(patient.get(20, TimeUnit.SECONDS)).isEqualTo("result 1");
    }

    @Test
    void anotherCallerComputesIfTheFirstLosesTheLock() throws Exception {
        CompletableFuture<String> one = ask(flight(lock.client("a")), this::compute);
        assertThat(begun.await(20, TimeUnit.SECONDS)).isTrue();
        CompletableFuture<String> other = ask(flight(lock.client("b")), () -> "computed by b");
        lock.awaitWaiters(1);
        lock.loseHold();

        assertThat(other.get(20, TimeUnit.SECONDS)).isEqualTo("computed by b");
        mayEnd.countDown();
        assertThat(one.get(20, TimeUnit.SECONDS)).startsWith("result");
    }

    @Test
    void aResultThatIsTooLargeIsAFailureThatSaysSo() {
        assertThatThrownBy(() -> flight(lock.client("a")).get(() -> "a".repeat(MergeOptions.MAX_TEXT + 1)))
                .isInstanceOf(OperationFailedException.class)
                .hasMessageContaining("limit=60000");
    }

    @Test
    @SuppressWarnings("NullAway") // the mistake under test
    void aResultOfNullIsAFailureThatSaysSo() {
        assertThatThrownBy(() -> flight(lock.client("a")).get(() -> null))
                .isInstanceOf(OperationFailedException.class)
                .hasMessageContaining("must not return null");
    }

    @Test
    void aComputationThatWouldWaitForItselfIsRefused() {
        SingleFlight<String> flight = flight(lock.client("a"));

        assertThatThrownBy(() -> flight.get(() -> flight.get(() -> "inner"), Duration.ofSeconds(20)))
                .isInstanceOf(OperationFailedException.class)
                .hasMessageContaining("cannot wait for its own lock");
    }
}
