package io.locker.jdbc.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockName;
import io.locker.api.OutcomeUnknownException;
import io.locker.jdbc.postgresql.SwapBatcher.SwapRequest;
import io.locker.spi.LockRecord;
import io.locker.spi.Swap;
import io.locker.spi.SwapResult;
import io.locker.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests which swaps share a request, and the result of each. The swap of "first" hangs until the test releases it. */
final class SwapBatcherTest implements SwapBatcher.Sender {
    private static final Duration NEVER = Duration.ofHours(1);
    private static final int ROUNDS = 200;

    private final List<String> sent = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Boolean> firstMayEnd = new CompletableFuture<>();
    private SwapBatcher batcher = new SwapBatcher(this, 1, NEVER);
    private Runnable duringBatch = () -> {};

    @Override
    public SwapResult sendAlone(SwapRequest request) {
        String name = request.swap().name().value();
        sent.add(name);
        if (name.equals("first")) {
            firstMayEnd.join();
        }
        return written(name);
    }

    @Override
    public Map<LockName, SwapResult> sendBatch(List<SwapRequest> requests) {
        List<String> names =
                requests.stream().map(request -> request.swap().name().value()).toList();
        sent.add(String.join("+", names));
        duringBatch.run();
        return names.stream()
                .filter(name -> !name.equals("blocked"))
                .collect(Collectors.toMap(LockName::new, SwapBatcherTest::written));
    }

    private static SwapResult written(String name) {
        return new SwapResult(true, new LockRecord(1, 1, name, List.of(), 1));
    }

    private Future<SwapResult> start(String name) {
        Swap swap = new Swap(new LockName(name), 0, name, Swap.Taken.NOTHING, Set.of());
        FutureTask<SwapResult> call =
                new FutureTask<>(() -> batcher.swap(new SwapRequest(swap, true, System.nanoTime() + NEVER.toNanos())));
        Thread thread = new Thread(call);
        thread.start();
        Await.until(
                "the swap queues or is sent",
                () -> thread.getState() == Thread.State.TIMED_WAITING || sent.contains(name));
        return call;
    }

    private List<Future<SwapResult>> queued(String... names) throws Exception {
        Future<SwapResult> first = start("first");
        List<Future<SwapResult>> calls = Stream.of(names).map(this::start).toList();
        firstMayEnd.complete(true);
        Await.get(first);
        return calls;
    }

    private void allSucceed(String... names) throws Exception {
        List<Future<SwapResult>> calls = queued(names);
        for (int i = 0; i < names.length; i++) {
            assertThat(Await.get(calls.get(i))).isEqualTo(written(names[i]));
        }
    }

    @Test
    void swapsThatQueueShareARequestButNoLockIsInItTwice() throws Exception {
        allSucceed("a", "b", "c", "a", "d");

        assertThat(sent).containsExactly("first", "a+b+c", "a+d");
    }

    @Test
    void aSwapSkippedByItsBatchIsSentAgainAlone() throws Exception {
        allSucceed("blocked", "a");

        assertThat(sent).containsExactly("first", "blocked+a", "blocked");
    }

    @Test
    void allAreSentAloneAfterAFailureThatChangedNothing() throws Exception {
        duringBatch = () -> {
            throw new BackendUnavailableException("Planted.", null);
        };

        allSucceed("a", "b");

        assertThat(sent).containsExactlyInAnyOrder("first", "a+b", "a", "b");
    }

    @Test
    void anUnknownOutcomeIsReportedToAllAndNothingIsResent() throws Exception {
        duringBatch = () -> {
            throw new OutcomeUnknownException("Planted.", null);
        };

        for (Future<SwapResult> call : queued("a", "b")) {
            assertThatThrownBy(() -> Await.get(call)).hasCauseInstanceOf(OutcomeUnknownException.class);
        }
        assertThat(sent).containsExactly("first", "a+b");
    }

    @Test
    void aFailureOfTheSendingThreadLeavesNoCallerWaiting() throws Exception {
        duringBatch = () -> {
            throw new IllegalStateException("Planted.");
        };

        Future<SwapResult> other = queued("a", "b").get(1);

        assertThatThrownBy(() -> Await.get(other)).hasCauseInstanceOf(OutcomeUnknownException.class);
    }

    @Test
    void manyCallersThatSwapRepeatedlyAreAllServed() throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            List<Future<?>> callers = IntStream.range(0, 16)
                    .<Future<?>>mapToObj(caller -> threads.submit(() -> swapOften("lock-" + caller % 12)))
                    .toList();
            for (Future<?> caller : callers) {
                Await.get(caller);
            }
        } finally {
            threads.shutdownNow();
        }

        assertThat(String.join("+", sent).split("\\+", -1)).hasSize(16 * ROUNDS);
    }

    /** The queue has no timeout here, so a lost signal would block this forever. */
    private void swapOften(String name) {
        Swap swap = new Swap(new LockName(name), 0, name, Swap.Taken.NOTHING, Set.of());
        for (int round = 0; round < ROUNDS; round++) {
            SwapRequest request = new SwapRequest(swap, round % 2 == 0, System.nanoTime() + NEVER.toNanos());
            assertThat(batcher.swap(request)).isEqualTo(written(name));
        }
    }

    @Test
    void aSwapThatHangsDoesNotHoldUpTheQueue() throws Exception {
        batcher = new SwapBatcher(this, 1, Duration.ofMillis(1));
        Future<SwapResult> first = start("first");

        assertThat(Await.get(start("a")).applied()).isTrue();
        assertThat(first).isNotDone();
        firstMayEnd.complete(true);
    }
}
