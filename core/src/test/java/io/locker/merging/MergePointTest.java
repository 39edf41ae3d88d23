package io.locker.merging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LimitReachedException;
import io.locker.api.LockTimeoutException;
import io.locker.api.MergeOptions;
import io.locker.api.MergePoint;
import io.locker.api.MergedOperation;
import io.locker.api.OperationFailedException;
import io.locker.api.OutcomeUnknownException;
import io.locker.memory.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(180)
class MergePointTest {
    private final FakeLock lock = new FakeLock();

    private static MergePoint<Integer, Integer> point(MergePointRegistry client, Shop shop) {
        return new ClientMergePoint<>(client, FakeLock.NAME, Shop.NUMBERS, shop);
    }

    private static <T> T get(CompletableFuture<T> future) throws Exception {
        return future.get(20, TimeUnit.SECONDS);
    }

    @Test
    void aLoneCallerGetsItsResult() throws Exception {
        assertThat(point(lock.client("a"), Shop.open()).submit(3)).isEqualTo(3);
    }

    @Test
    void operationsThatArriveDuringABatchShareTheNext() throws Exception {
        Shop shop = new Shop();
        MergePoint<Integer, Integer> point = point(lock.client("a"), shop);
        CompletableFuture<Integer> first = point.submitAsync(1);
        shop.awaitBatch();
        List<CompletableFuture<Integer>> later =
                IntStream.range(0, 10).mapToObj(i -> point.submitAsync(1)).toList();
        shop.mayBegin.release(2);

        assertThat(get(first)).isEqualTo(1);
        for (int i = 0; i < 10; i++) {
            assertThat(get(later.get(i))).isEqualTo(2 + i);
        }
        assertThat(shop.batches).extracting(List::size).containsExactly(1, 10);
        assertThat(lock.works).hasSize(1);
    }

    @Test
    void aLaterBatchGoesToTheWorkerOfItsOwnFirstCaller() throws Exception {
        MergePointRegistry client = lock.client("a");
        Shop earlier = new Shop();
        CompletableFuture<Integer> first = point(client, earlier).submitAsync(1);
        earlier.awaitBatch();
        Shop later = Shop.open();
        CompletableFuture<Integer> second = point(client, later).submitAsync(10);
        earlier.mayBegin.release(2);

        assertThat(get(first)).isEqualTo(1);
        assertThat(get(second)).isEqualTo(10);
        assertThat(lock.works).hasSize(1);
    }

    @Test
    void aBatchWithAnUnknownOutcomeIsNotTriedAgain() throws Exception {
        Shop shop = new Shop();
        MergePoint<Integer, Integer> point =
                new ClientMergePoint<>(lock.client("a"), FakeLock.NAME, Shop.NUMBERS, batch -> {
                    shop.apply(batch);
                    if (batch.operations().size() > 1) {
                        throw new OutcomeUnknownException("The commit got no answer.", null);
                    }
                });
        CompletableFuture<Integer> first = point.submitAsync(1);
        shop.awaitBatch();
        List<CompletableFuture<Integer>> later = List.of(point.submitAsync(10), point.submitAsync(100));
        shop.mayBegin.release(10);

        assertThat(get(first)).isEqualTo(1);
        for (CompletableFuture<Integer> one : later) {
            assertThatThrownBy(() -> get(one)).hasCauseInstanceOf(OutcomeUnknownException.class);
        }
        assertThat(shop.batches).extracting(List::size).containsExactly(1, 2);
    }

    @Test
    void theHolderAppliesTheOperationsOfOthers() throws Exception {
        Shop shop = new Shop();
        CompletableFuture<Integer> first = point(lock.client("a"), shop).submitAsync(1);
        shop.awaitBatch();
        Shop idle = new Shop();
        MergePointRegistry other = lock.client("b");
        List<CompletableFuture<Integer>> theirs = new ArrayList<>();
        theirs.add(point(other, idle).submitAsync(10));
        lock.awaitWaiters(1);
        theirs.add(point(other, idle).submitAsync(100));
        theirs.add(point(other, idle).submitAsync(1000));
        shop.mayBegin.release(3);

        assertThat(get(first)).isEqualTo(1);
        assertThat(get(theirs.get(0))).isEqualTo(11);
        idle.mayBegin.release(9);
        get(theirs.get(1));
        get(theirs.get(2));
        assertThat(lock.works).hasSizeBetween(3, 3);
        assertThat(shop.sum() + idle.sum()).isEqualTo(1111);
    }

    /** Lets the batch that waits end, and waits for the next one, which has one more operation of the holder. */
    private static CompletableFuture<Integer> nextRound(MergePoint<Integer, Integer> holder, Shop shop)
            throws InterruptedException {
        CompletableFuture<Integer> next = holder.submitAsync(1);
        shop.mayBegin.release();
        shop.awaitBatch();
        return next;
    }

    /** Runs a turn of four batches. The third has another client's operation, whose result is held up on its way. */
    private CompletableFuture<Integer> resultHeldUpInABusyTurn(Shop shop) throws Exception {
        MergePoint<Integer, Integer> holder = point(lock.client("a"), shop);
        CompletableFuture<Integer> first = holder.submitAsync(1);
        shop.awaitBatch();
        CompletableFuture<Integer> second = nextRound(holder, shop);
        CompletableFuture<Integer> other = point(lock.client("b"), shop).submitAsync(10);
        lock.awaitWaiters(1);
        lock.resultsMayArrive = new CompletableFuture<>();
        CompletableFuture<Integer> third = nextRound(holder, shop);
        CompletableFuture<Integer> fourth = nextRound(holder, shop);
        shop.mayBegin.release(10);

        assertThat(List.of(get(first), get(second), get(third), get(fourth))).containsExactly(1, 2, 3, 14);
        assertThat(other).isNotDone();
        return other;
    }

    @Test
    void aBusyHolderKeepsWorkingWhileResultsAreInFlight() throws Exception {
        Shop shop = new Shop();
        CompletableFuture<Integer> other = resultHeldUpInABusyTurn(shop);

        lock.resultsMayArrive.complete(true);

        assertThat(get(other)).isEqualTo(13);
        assertThat(shop.batches).extracting(List::size).containsExactly(1, 1, 2, 1);
    }

    @Test
    void workIsResubmittedIfItsResultIsLostWithTheHold() throws Exception {
        Shop shop = new Shop();
        CompletableFuture<Integer> other = resultHeldUpInABusyTurn(shop);

        lock.loseHold();
        lock.resultsMayArrive.complete(true);

        assertThat(get(other)).isEqualTo(14);
        assertThat(shop.batches.get(4)).containsExactly(shop.batches.get(2).get(1));
    }

    @Test
    void theNextHolderGetsTheSameOperationsAfterALoss() throws Exception {
        Shop shop = new Shop();
        CompletableFuture<Integer> one = point(lock.client("a"), shop).submitAsync(1);
        shop.awaitBatch();
        CompletableFuture<Integer> other = point(lock.client("b"), shop).submitAsync(10);
        lock.awaitWaiters(1);
        lock.loseHold();
        shop.awaitBatch();
        shop.mayBegin.release(100);

        assertThat(get(one)).isPositive();
        assertThat(get(other)).isPositive();
        assertThat(shop.sum()).isEqualTo(11);
        assertThat(shop.batches.stream().flatMap(List::stream).distinct()).hasSize(2);
    }

    @Test
    void anOperationThatAlwaysFailsDoesNotFailTheOthers() throws Exception {
        Shop shop = new Shop();
        MergePoint<Integer, Integer> point = point(lock.client("a"), shop);
        CompletableFuture<Integer> first = point.submitAsync(1);
        shop.awaitBatch();
        CompletableFuture<Integer> good = point.submitAsync(2);
        CompletableFuture<Integer> bad = point.submitAsync(13);
        CompletableFuture<Integer> alsoGood = point.submitAsync(3);
        shop.mayBegin.release(100);

        assertThat(get(first)).isEqualTo(1);
        assertThat(get(good)).isEqualTo(3);
        assertThat(get(alsoGood)).isEqualTo(6);
        assertThatThrownBy(() -> get(bad))
                .isInstanceOf(ExecutionException.class)
                .cause()
                .isInstanceOf(OperationFailedException.class)
                .hasMessageContaining("unlucky")
                .hasRootCauseInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void theWorkerCanRefuseOneOperation() {
        assertThatThrownBy(() -> point(lock.client("a"), Shop.open()).submit(0))
                .isInstanceOfSatisfying(
                        OperationFailedException.class,
                        failure -> assertThat(failure.reason()).isEqualTo("nothing to add"));
    }

    @Test
    void anOperationThatTheWorkerDoesNotSettleFails() {
        assertThatThrownBy(() -> point(lock.client("a"), Shop.open()).submit(-1))
                .isInstanceOf(OperationFailedException.class)
                .hasMessageContaining("has not settled");
    }

    @Test
    void aCallerLearnsThatUnsettledWorkMayHaveBeenApplied() {
        List<String> journal = new ArrayList<>();
        MergePoint<String, String> forgetful = new ClientMergePoint<>(
                lock.client("a"), FakeLock.NAME, MergeOptions.text(), batch -> journal.addAll(batch.values()));

        assertThatThrownBy(() -> forgetful.submit("shipped"))
                .isInstanceOf(OperationFailedException.class)
                .hasMessageContainingAll("may have been applied", "settle or fail");
        assertThat(journal).containsExactly("shipped");
    }

    @Test
    void textOperationsAndResultsArriveUnchanged() throws Exception {
        MergePoint<String, String> echo =
                new ClientMergePoint<>(lock.client("a"), FakeLock.NAME, MergeOptions.text(), batch -> {
                    for (MergedOperation<String, String> one : batch.operations()) {
                        one.settle(one.value() + one.value());
                    }
                });
        for (String text : List.of("", "\n", "a:b\r\n1:2:", "\0", "größer \u2028 \uD83D\uDE00", "%20 + -")) {
            assertThat(echo.submit(text)).isEqualTo(text + text);
        }
        assertThatThrownBy(() -> echo.submit("\uD83D"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("surrogate");
    }

    @Test
    void anExceededLimitIsReportedAtOnce() throws Exception {
        Shop shop = new Shop();
        MergePoint<Integer, Integer> point =
                new ClientMergePoint<>(lock.client("a"), FakeLock.NAME, Shop.NUMBERS.mostWaiting(2), shop);
        CompletableFuture<Integer> one = point.submitAsync(1);
        CompletableFuture<Integer> two = point.submitAsync(2);

        assertThatThrownBy(() -> point.submit(3)).isInstanceOf(LimitReachedException.class);
        shop.mayBegin.release(9);
        get(one);
        get(two);
        assertThat(point.submit(4)).isEqualTo(7);
    }

    @Test
    void aWorkerThatWouldWaitForItselfIsRefused() throws Exception {
        MergePointRegistry client = lock.client("a");
        MergePoint<Integer, Integer> inner = point(client, Shop.open());
        MergePoint<Integer, Integer> outer =
                new ClientMergePoint<>(client, FakeLock.NAME, Shop.NUMBERS, batch -> batch.settleAll(inner.submit(1)));

        assertThatThrownBy(() -> get(outer.submitAsync(1)))
                .hasCauseInstanceOf(OperationFailedException.class)
                .hasMessageContaining("cannot wait for its own lock");
    }

    @Test
    void anExcessiveTimeoutIsRefusedWithAClearMessage() {
        MergePoint<Integer, Integer> point = point(lock.client("a"), Shop.open());

        assertThatThrownBy(() -> point.submit(1, Duration.ofSeconds(Long.MAX_VALUE)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("between 1 ms and ten years");
    }

    @Test
    void anOverlongTextIsRefused() {
        MergePoint<String, String> texts = new ClientMergePoint<>(
                lock.client("a"),
                FakeLock.NAME,
                MergeOptions.text().longestResult(3),
                batch -> batch.settleAll("1234"));

        assertThatThrownBy(() -> texts.submit("a".repeat(MergeOptions.MAX_TEXT + 1)))
                .isInstanceOf(LimitReachedException.class);
        assertThatThrownBy(() -> texts.submit("a"))
                .isInstanceOf(OperationFailedException.class)
                .hasMessageContaining("length=4 limit=3");
    }

    @Test
    void operationsThatExceedOneClaimAreSentInSeveral() throws Exception {
        Shop shop = new Shop();
        CompletableFuture<Integer> first = point(lock.client("a"), shop).submitAsync(1);
        shop.awaitBatch();
        MergePoint<Integer, Integer> other = point(lock.client("b"), shop);
        List<CompletableFuture<Integer>> many =
                IntStream.range(0, 1000).mapToObj(i -> other.submitAsync(1)).toList();
        shop.mayBegin.release(1000);

        get(first);
        for (CompletableFuture<Integer> one : many) {
            assertThat(get(one)).isPositive();
        }
        assertThat(shop.sum()).isEqualTo(1001);
        assertThat(lock.works).allMatch(work -> work.length() <= 65_536);
    }

    @Test
    void aBatchStaysWithinItsMaximumSize() throws Exception {
        Shop shop = new Shop();
        MergePoint<Integer, Integer> point =
                new ClientMergePoint<>(lock.client("a"), FakeLock.NAME, Shop.NUMBERS.largestBatch(4), shop);
        CompletableFuture<Integer> first = point.submitAsync(1);
        shop.awaitBatch();
        List<CompletableFuture<Integer>> later =
                IntStream.range(0, 10).mapToObj(i -> point.submitAsync(1)).toList();
        shop.mayBegin.release(100);

        get(first);
        for (CompletableFuture<Integer> one : later) {
            get(one);
        }
        assertThat(shop.batches).extracting(List::size).containsExactly(1, 4, 4, 2);
    }

    @Test
    void aTimeoutSaysWhetherTheOutcomeIsKnown() throws Exception {
        Shop shop = new Shop();
        MergePoint<Integer, Integer> point = point(lock.client("a"), shop);
        CompletableFuture<Integer> first = point.submitAsync(1);
        shop.awaitBatch();

        assertThatThrownBy(() -> point.submit(2, Duration.ofMillis(20)))
                .isInstanceOf(LockTimeoutException.class)
                .hasMessageEndingWith("worker=this process");
        VirtualTime time = new VirtualTime();
        MergePoint<Integer, Integer> other = point(lock.client("b", time), shop);
        FutureTask<Integer> sent = new FutureTask<>(() -> other.submit(3, Duration.ofSeconds(1)));
        new Thread(sent).start();
        lock.awaitWaiters(1);
        time.advance(Duration.ofSeconds(1));
        assertThatThrownBy(sent::get).hasCauseInstanceOf(OutcomeUnknownException.class);
        lock.awaitWaiters(0);
        shop.mayBegin.release(10);
        get(first);
        assertThat(shop.sum()).isEqualTo(1);
    }

    @Test
    void aTimeoutInspectsTheLockOnTheCallersThread() throws Exception {
        Shop shop = new Shop();
        MergePoint<Integer, Integer> point = point(lock.client("a"), shop);
        CompletableFuture<Integer> first = point.submitAsync(1);
        shop.awaitBatch();

        assertThatThrownBy(() -> point.submit(2, Duration.ofMillis(1))).isInstanceOf(LockTimeoutException.class);

        assertThat(lock.inspectors).containsExactly(Thread.currentThread());
        shop.mayBegin.release();
        get(first);
    }

    @Test
    void aCancelledOperationThatWasNeverSentIsNotDone() throws Exception {
        Shop shop = new Shop();
        MergePoint<Integer, Integer> point = point(lock.client("a"), shop);
        CompletableFuture<Integer> first = point.submitAsync(1);
        shop.awaitBatch();
        assertThat(point.submitAsync(2).cancel(false)).isTrue();
        CompletableFuture<Integer> last = point.submitAsync(4);
        shop.mayBegin.release(10);

        assertThat(get(first)).isEqualTo(1);
        assertThat(get(last)).isEqualTo(5);
    }

    @Test
    void anOperationWithAnUnknownOutcomeIsResubmittedWithItsId() throws Exception {
        Shop shop = new Shop();
        CompletableFuture<Integer> first = point(lock.client("a"), shop).submitAsync(1);
        shop.awaitBatch();
        CompletableFuture<Integer> other = point(lock.client("b"), shop).submitAsync(10);
        lock.awaitWaiters(1);
        lock.dropWaiter(new BackendUnavailableException("The session ended.", null));
        lock.awaitWaiters(1);
        shop.mayBegin.release(10);

        assertThat(get(first)).isEqualTo(1);
        assertThat(get(other)).isEqualTo(11);
        assertThat(lock.works).hasSize(3);
        assertThat(lock.works.get(1)).isEqualTo(lock.works.get(2));
    }

    @Test
    void aCallerWaitsForTheBackendUntilItsTimeout() throws Exception {
        MergePoint<Integer, Integer> point = point(lock.client("a"), Shop.open());
        lock.failures.add(new BackendUnavailableException("It is being restarted.", null));
        assertThatThrownBy(() -> point.submit(1)).isInstanceOf(BackendUnavailableException.class);

        lock.failures.add(new BackendUnavailableException("It is being restarted.", null));
        lock.failures.add(new BackendUnavailableException("It is being restarted.", null));
        assertThat(point.submit(1, Duration.ofSeconds(20))).isEqualTo(1);
    }

    @Test
    void anOperationInAnUnknownFormatIsLeftToItsOwner() throws Exception {
        Shop shop = new Shop();
        CompletableFuture<Integer> first = point(lock.client("a"), shop).submitAsync(1);
        shop.awaitBatch();
        WorkClaimSender.WorkClaim strange =
                lock.claims("b").claim(FakeLock.NAME, "merge9:of a later version", "merging", false);
        shop.mayBegin.release(10);

        assertThat(get(first)).isEqualTo(1);
        assertThat(get(strange.outcome())).isInstanceOf(WorkClaimSender.ClaimOutcome.Granted.class);
    }
}
