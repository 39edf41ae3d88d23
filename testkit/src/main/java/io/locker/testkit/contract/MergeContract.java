package io.locker.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.LimitReachedException;
import io.locker.api.LockMode;
import io.locker.api.LockTimeoutException;
import io.locker.api.MergeBatch;
import io.locker.api.MergeOptions;
import io.locker.api.MergePoint;
import io.locker.api.MergedOperation;
import io.locker.api.OperationFailedException;
import io.locker.spi.Capability;
import io.locker.testkit.Await;
import io.locker.testkit.contract.LockSubject.Client;
import io.locker.testkit.fault.Fault;
import io.locker.testkit.resource.MergedSum;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whoever has the turn does the work of all that wait, each gets his own result, and nothing is lost. */
abstract class MergeContract extends ContractPart {
    private final MergedSum sum = new MergedSum();

    @BeforeEach
    void needsAQueue() {
        fixture().requires(Capability.FIFO);
    }

    private MergePoint<Integer, Integer> point(Client client, MergePoint.Worker<Integer, Integer> worker) {
        return client.locker().mergePoint(fixture().name(), MergedSum.NUMBERS, worker);
    }

    /** A worker that applies a batch and then stays, before it returns, if the batch has a certain number in it. */
    private final class Hesitant implements MergePoint.Worker<Integer, Integer> {
        private final Map<Integer, Stay> stays = new ConcurrentHashMap<>();
        private final CompletableFuture<Boolean> knowsOfWaiters = new CompletableFuture<>();

        private record Stay(CompletableFuture<Boolean> applied, CompletableFuture<Boolean> mayReturn) {}

        Hesitant(int... numbers) {
            for (int number : numbers) {
                stays.put(number, new Stay(new CompletableFuture<>(), new CompletableFuture<>()));
            }
        }

        @Override
        public void apply(MergeBatch<Integer, Integer> batch) throws Exception {
            batch.hold().onContended(() -> knowsOfWaiters.complete(true));
            sum.apply(batch);
            for (MergedOperation<Integer, Integer> one : batch.operations()) {
                Stay stay = stays.get(one.value());
                if (stay != null && stay.applied.complete(true)) {
                    Await.get(stay.mayReturn, Duration.ofSeconds(50));
                }
            }
        }

        void awaitApplied(int number) throws ExecutionException {
            Await.get(Objects.requireNonNull(stays.get(number)).applied);
        }

        void goOn(int number) {
            Objects.requireNonNull(stays.get(number)).mayReturn.complete(true);
        }
    }

    @Test
    void eachCallerGetsItsOwnResult() throws Exception {
        int each = 25;
        List<CompletableFuture<List<Integer>>> callers = new ArrayList<>();
        for (String who : List.of("a", "b", "c")) {
            MergePoint<Integer, Integer> point = point(fixture().client(who), sum);
            for (int caller = 0; caller < 4; caller++) {
                callers.add(fixture().start(() -> submitMany(point, each)));
            }
        }
        Set<Integer> results = new HashSet<>();
        for (CompletableFuture<List<Integer>> caller : callers) {
            List<Integer> own = Await.get(caller);
            assertThat(own).isSorted();
            results.addAll(own);
        }

        assertThat(results).hasSize(callers.size() * each);
        assertThat(sum.sum()).isEqualTo(callers.size() * each);
    }

    private static List<Integer> submitMany(MergePoint<Integer, Integer> point, int count) throws InterruptedException {
        List<Integer> results = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            results.add(point.submit(1));
        }
        return results;
    }

    @Test
    void waitingOperationsShareABatch() throws Exception {
        Hesitant holder = new Hesitant(1);
        CompletableFuture<Integer> first = point(fixture().client("a"), holder).submitAsync(1);
        holder.awaitApplied(1);
        Client looks = fixture().client("looks");
        List<CompletableFuture<Integer>> others = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            others.add(point(fixture().client("waits-" + i), sum).submitAsync(10));
            fixture().awaitWaiters(looks, i + 1);
        }

        holder.goOn(1);

        assertThat(Await.get(first)).isEqualTo(1);
        for (int i = 0; i < 4; i++) {
            assertThat(Await.get(others.get(i))).isEqualTo(11 + 10 * i);
        }
        assertThat(sum.batches()).hasSizeLessThan(5);
    }

    @Test
    void aDeadHoldersUnreportedWorkIsRepeatedWithItsIds() throws Exception {
        fixture().requires(Fault.CUT_OFF);
        handOnAfter(
                client -> client.faults().cutOff(), client -> client.faults().reconnect());
    }

    @Test
    void aFrozenHoldersUnreportedWorkIsRepeatedWithItsIds() throws Exception {
        fixture().requires(Fault.PAUSE);
        handOnAfter(client -> client.faults().pause(), client -> client.faults().resume());
    }

    private interface Harm {
        void to(Client client);
    }

    /** What the holder submitted, and what another whose operation it has applied and not told yet. */
    private record Applied(CompletableFuture<Integer> own, CompletableFuture<Integer> other) {}

    private Applied applyForAnother(Client victim, Hesitant holder) throws Exception {
        CompletableFuture<Integer> own = point(victim, holder).submitAsync(1);
        holder.awaitApplied(1);
        Client other = fixture().client("other");
        CompletableFuture<Integer> handedOn = point(other, sum).submitAsync(10);
        fixture().awaitWaiters(other, 1);
        Await.get(holder.knowsOfWaiters);
        holder.goOn(1);
        holder.awaitApplied(10);
        return new Applied(own, handedOn);
    }

    @Test
    void aClosingClientDeliversFinishedResults() throws Exception {
        Client closes = fixture().client("closes");
        Hesitant holder = new Hesitant(1, 10);
        Applied applied = applyForAnother(closes, holder);

        CompletableFuture<Boolean> closed = fixture().start(() -> {
            closes.locker().close();
            return true;
        });
        Await.until("it closes", () -> refuses(closes));
        holder.goOn(10);

        assertThat(Await.get(applied.other)).isEqualTo(11);
        assertThat(Await.get(closed)).isTrue();
        assertThat(sum.repeated()).isEmpty();
    }

    private static boolean refuses(Client client) {
        try {
            client.locker().names("", "", 1);
            return false;
        } catch (IllegalStateException closed) {
            return true;
        }
    }

    private void handOnAfter(Harm harm, Harm end) throws Exception {
        Client victim = fixture().client("victim", SHORT_LEASE);
        Hesitant holder = new Hesitant(1, 10);
        Applied applied = applyForAnother(victim, holder);

        harm.to(victim);

        assertThat(Await.get(applied.other, SHORT_LEASE.plus(Await.SOON))).isEqualTo(11);
        end.to(victim);
        holder.goOn(10);
        assertThat(Await.get(applied.own)).isEqualTo(1);
        assertThat(sum.sum()).isEqualTo(11);
        assertThat(sum.repeated()).isNotEmpty();
    }

    @Test
    void anOperationThatAlwaysFailsIsSetApart() throws Exception {
        Hesitant holder = new Hesitant(1);
        CompletableFuture<Integer> first = point(fixture().client("a"), holder).submitAsync(1);
        holder.awaitApplied(1);
        Client other = fixture().client("b");
        CompletableFuture<Integer> unlucky = point(other, sum).submitAsync(MergedSum.UNLUCKY);
        fixture().awaitWaiters(other, 1);
        CompletableFuture<Integer> good = point(fixture().client("c"), sum).submitAsync(10);
        fixture().awaitWaiters(other, 2);

        holder.goOn(1);

        assertThat(Await.get(first)).isEqualTo(1);
        assertThat(Await.get(good)).isEqualTo(11);
        assertThatThrownBy(() -> Await.get(unlucky))
                .isInstanceOf(ExecutionException.class)
                .cause()
                .isInstanceOf(OperationFailedException.class)
                .hasMessageContaining("unlucky");
    }

    @Test
    void textArrivesAsItIsOrIsRefusedAtOnce() throws Exception {
        String longest = "\u00fc \n%\u2028".repeat(MergeOptions.MAX_TEXT / 5);
        List<String> texts = List.of("first", "", longest, "\0\r\n:+-");
        MergeOptions<String, String> options = MergeOptions.text().longestResult(MergeOptions.MAX_TEXT);
        CompletableFuture<Boolean> mayBegin = new CompletableFuture<>();
        List<CompletableFuture<String>> echoes = new ArrayList<>();
        for (int i = 0; i < texts.size(); i++) {
            Client client = fixture().client("client-" + i);
            MergePoint<String, String> echo = client.locker()
                    .mergePoint(fixture().name(), options, batch -> {
                        Await.get(mayBegin);
                        batch.operations().forEach(one -> one.settle(one.value()));
                    });
            echoes.add(echo.submitAsync(texts.get(i)));
            fixture().awaitWaiters(client, i);
            assertThatThrownBy(() -> echo.submit(longest + "more")).isInstanceOf(LimitReachedException.class);
        }

        mayBegin.complete(true);

        for (int i = 0; i < texts.size(); i++) {
            assertThat(Await.get(echoes.get(i))).isEqualTo(texts.get(i));
        }
    }

    @Test
    void aTimeoutNamesTheHoldOfTheOwnWorker() throws Exception {
        Hesitant holder = new Hesitant(1);
        Client client = fixture().client("a");
        MergePoint<Integer, Integer> point = point(client, holder);
        CompletableFuture<Integer> first = point.submitAsync(1);
        holder.awaitApplied(1);
        FencingToken token = client.locker()
                .lock(fixture().name())
                .inspect()
                .holders()
                .getFirst()
                .token();

        assertThatThrownBy(() -> point.submit(2, Duration.ofMillis(1)))
                .isInstanceOf(LockTimeoutException.class)
                .hasMessageContaining("token=" + token)
                .hasMessageNotContaining("holder=none");

        holder.goOn(1);
        assertThat(Await.get(first)).isEqualTo(1);
    }

    @Test
    void aWorkerCannotEndItsHoldAndAppliesEachOperationOnce() throws Exception {
        MergePoint<Integer, Integer> point = point(fixture().client("a"), batch -> {
            try (Hold hold = batch.hold()) {
                hold.extend(Duration.ofMinutes(10), Duration.ZERO);
                assertThatThrownBy(() -> hold.downgrade(LockMode.SHARED)).isInstanceOf(IllegalStateException.class);
                sum.apply(batch);
            }
        });

        assertThat(Await.get(point.submitAsync(1))).isEqualTo(1);
        assertThat(sum.repeated()).isEmpty();
    }

    @Test
    @Tag("each-java")
    void virtualThreadsSubmitLikeAnyOther() throws Exception {
        ThreadFactory virtual = Thread.ofVirtual().factory();
        MergePoint<Integer, Integer> point = point(fixture().client("a"), sum);
        List<FutureTask<Integer>> callers = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            FutureTask<Integer> caller = new FutureTask<>(() -> point.submit(1));
            callers.add(caller);
            virtual.newThread(caller).start();
        }

        Set<Integer> results = new HashSet<>();
        for (FutureTask<Integer> caller : callers) {
            results.add(Await.get(caller));
        }
        assertThat(results).hasSize(200);
        assertThat(sum.sum()).isEqualTo(200);
    }
}
