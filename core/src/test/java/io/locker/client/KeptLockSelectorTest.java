package io.locker.client;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofNanos;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.AcquireOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.ClaimObserver;
import io.locker.api.DistributedLock;
import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.LockInfo;
import io.locker.api.LockLostException;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.api.Loss;
import io.locker.api.Release;
import io.locker.api.Waiting;
import io.locker.driver.ClientSettings;
import io.locker.memory.MemoryBackendProvider;
import io.locker.memory.VirtualTime;
import io.locker.protocol.KeptGrant;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.spi.UncontendedRelease;
import io.locker.statemachine.ClaimOrigin;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The clock stands still unless a test moves it, so only a recall or the test ends a period of keeping. */
class KeptLockSelectorTest {

    private static final LockName NAME = new LockName("orders/42");
    private static final AcquireOptions USUAL = AcquireOptions.defaults();

    private final VirtualTime time = new VirtualTime();
    private final BackendUri address = BackendUri.parse("memory:" + UUID.randomUUID());

    @AutoClose
    private final LockClient keeper = client(true);

    @AutoClose
    private final LockClient plain = client(false);

    private final DistributedLock lock = keeper.lock(NAME, LockMode.EXCLUSIVE);
    private final DistributedLock other = plain.lock(NAME, LockMode.EXCLUSIVE);

    private LockClient client(boolean keeps) {
        return client(store(), keeps);
    }

    private LockClient client(StoreBackend store, boolean keeps) {
        return new LockClient(store, new ClientSettings(ofSeconds(30), ofSeconds(60), "me", time, keeps));
    }

    private StoreBackend store() {
        return (StoreBackend) new MemoryBackendProvider().open(new OpenRequest(address, ofSeconds(60), time));
    }

    private static void takeOften(DistributedLock taken, AcquireOptions options) throws InterruptedException {
        for (int i = 0; i <= KeptLockHeuristic.STREAK; i++) {
            taken.acquire(options).close();
        }
    }

    private Hold borrow() throws InterruptedException {
        takeOften(lock, USUAL);
        Hold hold = lock.acquire();
        assertThat(hold).isInstanceOf(KeptHold.class);
        return hold;
    }

    private boolean isFree() {
        return other.inspect().isFree();
    }

    private static void await(BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            Thread.currentThread().join(1);
        }
    }

    @Test
    void takesAKeptLockWithTheNextTokenAndNoNewGrant() throws Exception {
        Hold first = borrow();
        LockInfo before = other.inspect();
        assertThat(first.release()).isEqualTo(Release.RELEASED);

        try (Hold second = lock.tryAcquire().orElseThrow()) {
            assertThat(second.token().value()).isEqualTo(first.token().value() + 1);
        }

        assertThat(other.inspect()).isEqualTo(before);
        assertThat(before.explain()).contains("kept=true");
    }

    @Test
    void aReleasedHoldCannotTouchTheNext() throws Exception {
        Hold first = borrow();
        first.close();

        try (Hold second = lock.acquire()) {
            assertThat(first.releaseAsync().get()).isEqualTo(Release.RELEASED);
            assertThat(first.isValid()).isFalse();
            assertThatIllegalStateException().isThrownBy(first::check);
            assertThatIllegalStateException().isThrownBy(() -> first.attach("late", Duration.ZERO));
            assertThat(second.isValid()).isTrue();
            assertThat(lock.tryAcquire()).isEmpty();
        }
    }

    @Test
    void getsANewRevisionInAdvanceWhenItsTokensRunOut() throws Exception {
        Hold hold = borrow();
        long spent = hold.token().revision();
        while (hold.token().handOver() < FencingToken.STEP - 1) {
            hold.close();
            hold = lock.acquire();
        }

        hold.close();

        await(() -> other.inspect().holders().get(0).token().revision() > spent);
        try (Hold next = lock.acquire()) {
            assertThat(next.token()).isEqualTo(other.inspect().holders().get(0).token());
        }
    }

    @Test
    void everyKindOfAcquireGetsALockThatAnotherClientKeeps() throws Exception {
        List<Callable<Hold>> ways = List.of(
                () -> other.acquire(),
                () -> other.tryAcquire().orElseThrow(),
                () -> other.shared().acquire(AcquireOptions.within(Duration.ZERO)),
                () -> other.acquire(USUAL.waiting(Waiting.poll(ofSeconds(1)))));
        for (Callable<Hold> way : ways) {
            try (LockClient fresh = client(true)) {
                takeOften(fresh.lock(NAME, LockMode.EXCLUSIVE), USUAL);
                assertThat(isFree()).isFalse();
                way.call().close();
                assertThat(isFree()).isTrue();
            }
        }
    }

    @Test
    void aTryGivesUpOnAKeptLockThatStaysInUse() throws Exception {
        try (Hold hold = borrow()) {
            CompletableFuture<Boolean> contended = new CompletableFuture<>();
            hold.onContended(() -> contended.complete(true));
            CompletableFuture<Optional<Hold>> tried = CompletableFuture.supplyAsync(other::tryAcquire);
            contended.get();

            time.advance(ofMillis(ClaimOrigin.RECALL_MILLIS));

            assertThat(tried.get()).isEmpty();
            assertThat(hold.isValid()).isTrue();
        }
        await(this::isFree); // the release may first grant to the try, whose withdrawal it has not seen
    }

    @Test
    void aTryDoesNotWaitForAHoldThatOutlastedTheKeepingPeriod() throws Exception {
        Hold hold = borrow();
        time.advance(ofNanos(2 * KeptGrant.LONGEST));

        assertThat(other.tryAcquire()).isEmpty();

        hold.close();
    }

    @Test
    void aSharedTryWaitsWithAnotherReaderForAKeptLock() throws Exception {
        Hold hold = borrow();
        CompletableFuture<Hold> first = other.shared().acquireAsync();
        await(() -> other.inspect().waiters().size() == 1);
        CompletableFuture<Optional<Hold>> second = CompletableFuture.supplyAsync(other.shared()::tryAcquire);
        await(() -> second.isDone() || other.inspect().waiters().size() == 2);

        hold.close();

        assertThat(second.get().map(Hold::release)).contains(Release.RELEASED);
        first.get().close();
    }

    @Test
    void beginsNoHoldOnAGrantThatWasBroken() throws Exception {
        borrow().close();

        other.breakHolds("stuck");

        Hold next = other.acquire();
        assertThat(lock.tryAcquire()).isEmpty();
        next.close();
    }

    @Test
    void aBreakOfAKeptLockDoesNotEndAHoldGrantedMeanwhile() throws Exception {
        Hold hold = borrow();
        try (LockClient third = client(false)) {
            CompletableFuture<Hold> turn = third.lock(NAME, LockMode.EXCLUSIVE).acquireAsync();
            await(() -> other.inspect().waiters().size() == 1);
            CompletableFuture<LockInfo> broken = CompletableFuture.supplyAsync(() -> other.breakHolds("stuck"));
            await(() -> other.inspect().waiters().size() == 2);

            hold.close();
            Hold next = turn.get();
            time.advance(ofMillis(ClaimOrigin.RECALL_MILLIS));
            broken.get();

            assertThat(next.release()).isEqualTo(Release.RELEASED);
        }
    }

    @Test
    @Timeout(60)
    void aWaiterWithAStaleRecordStillGetsAKeptLock() throws Exception {
        try (LockClient third = client(false)) {
            Hold earlier = third.lock(NAME, LockMode.EXCLUSIVE).acquire();
            assertThat(other.tryAcquire()).isEmpty();
            earlier.close();
        }
        Hold kept = borrow();
        kept.close();

        try (Hold next = other.acquire()) {
            assertThat(next.token()).isGreaterThan(kept.token());
        }
    }

    @Test
    @Timeout(60)
    void locksThatAreGivenBackDuringAnOutageHoldUpNoOtherRequest() throws Exception {
        AtomicBoolean down = new AtomicBoolean();
        Set<LockName> refused = ConcurrentHashMap.newKeySet();
        StoreBackend real = store();
        InvocationHandler outage = (proxy, method, arguments) -> {
            if (down.get() && arguments != null && arguments[0] instanceof UncontendedRelease release) {
                refused.add(release.name());
                throw new BackendUnavailableException("The store is down.", null);
            }
            return method.invoke(real, arguments);
        };
        Object flaky = Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {StoreBackend.class}, outage);
        try (LockClient client = client((StoreBackend) flaky, true)) {
            for (int i = 0; i < 10; i++) {
                takeOften(client.lock(new LockName("kept/" + i), LockMode.EXCLUSIVE), USUAL);
            }
            down.set(true);
            try {
                time.advance(ofNanos(KeptGrant.IDLE));
                await(() -> refused.size() == 10);
            } finally {
                down.set(false);
                await(() -> {
                    time.advance(ofMillis(10));
                    return real.names("", "", 1).isEmpty();
                });
            }
            assertThat(client.lock(NAME, LockMode.EXCLUSIVE)
                            .acquireAsync()
                            .get()
                            .release())
                    .isEqualTo(Release.RELEASED);
        }
    }

    @Test
    void watchesNoMoreLocksThanItsLimitUntilOthersAreIdle() throws Exception {
        for (int i = 0; i < KeptLockSelector.MOST; i++) {
            keeper.lock(new LockName("other/" + i), LockMode.EXCLUSIVE)
                    .acquire()
                    .close();
        }

        takeOften(lock, USUAL);
        assertThat(isFree()).isTrue();

        time.advance(ofNanos(KeptGrant.IDLE));
        borrow().close();
    }

    @Test
    void givesAnIdleLockBack() throws Exception {
        borrow().close();
        assertThat(isFree()).isFalse();

        time.advance(ofNanos(KeptGrant.IDLE));

        await(this::isFree);
    }

    @Test
    void keepsAGrantForALimitedTimeEvenIfTheLockIsNeverIdle() throws Exception {
        Hold first = borrow();
        first.close();

        for (long passed = 0; passed < KeptGrant.LONGEST; passed += KeptGrant.IDLE / 2) {
            lock.acquire().close();
            time.advance(ofNanos(KeptGrant.IDLE / 2));
        }

        try (Hold later = lock.acquire()) {
            assertThat(later.token().revision()).isGreaterThan(first.token().revision());
        }
    }

    @Test
    void keepsNoLockThatOthersWantedLately() throws Exception {
        borrow().close();
        other.acquire().close();

        takeOften(lock, USUAL);
        takeOften(lock, USUAL);
        assertThat(isFree()).isTrue();

        time.advance(ofNanos(KeptLockHeuristic.COOLDOWN));
        borrow().close();
    }

    @Test
    void keepsNoLockThatItTakesSeldom() throws Exception {
        for (int i = 0; i < 2 * KeptLockHeuristic.STREAK; i++) {
            lock.acquire().close();
            assertThat(isFree()).isTrue();
            time.advance(ofNanos(KeptGrant.IDLE));
        }
    }

    @Test
    void keepsNoLockIfDisabledOrIfTheOptionsPreventIt() throws Exception {
        takeOften(other, USUAL);
        assertThat(isFree()).isTrue();
        for (AcquireOptions options : List.of(
                USUAL.lease(ofSeconds(31)), USUAL.maxHold(ofSeconds(1)), USUAL.withoutRenewal(), USUAL.actor("a"))) {
            takeOften(lock, options);
            assertThat(isFree()).isTrue();
        }
    }

    @Test
    void anotherPurposeGetsAGrantOfItsOwn() throws Exception {
        borrow().close();

        Hold hold = lock.acquire(USUAL.purpose("audit"));

        assertThat(other.inspect().explain()).contains("purpose=audit").doesNotContain("kept");
        hold.close();
    }

    @Test
    void reportsALossOnlyToTheCurrentHoldAndWithItsToken() throws Exception {
        Hold earlier = borrow();
        CompletableFuture<Loss> never = earlier.lost();
        earlier.close();
        Hold hold = lock.acquire();
        CompletableFuture<Loss> lost = hold.lost();

        CompletableFuture<LockInfo> broken = CompletableFuture.supplyAsync(() -> other.breakHolds("stuck"));
        await(() -> !other.inspect().waiters().isEmpty());
        time.advance(ofMillis(ClaimOrigin.RECALL_MILLIS));
        broken.get();

        assertThat(lost.get().token()).isEqualTo(hold.token());
        assertThat(never).isNotDone();
        assertThatThrownBy(hold::check).isInstanceOf(LockLostException.class);
        assertThat(hold.release()).isEqualTo(Release.ALREADY_LOST);
    }

    @Test
    void aBodyThatOutlivesItsClientIsToldSo() throws Exception {
        borrow().close();

        assertThatThrownBy(() -> lock.call(hold -> {
                    keeper.close();
                    return "late";
                }))
                .isInstanceOf(LockLostException.class);
        assertThat(isFree()).isTrue();
    }

    @Test
    void closingGivesBackAnUnusedLock() throws Exception {
        borrow().close();

        keeper.close();

        assertThat(isFree()).isTrue();
        assertThatIllegalStateException().isThrownBy(lock::acquire);
    }

    @Test
    void aDowngradeOfAKeptLockKeepsTheHoldsToken() throws Exception {
        Hold hold = borrow();

        try (Hold reader = hold.downgrade(LockMode.SHARED)) {
            assertThat(reader.token()).isEqualTo(hold.token());
            assertThat(hold.isValid()).isFalse();
            assertThat(other.tryAcquire()).isEmpty();
        }
    }

    @Test
    void laterHoldersFindAnAttachedValue() throws Exception {
        try (Hold hold = borrow()) {
            hold.attach("page 7", ofSeconds(60));
        }
        takeOften(lock, USUAL);

        try (Hold next = lock.acquire()) {
            assertThat(next.attached().orElseThrow().text()).isEqualTo("page 7");
        }
    }

    @Test
    void observersAreNotifiedOfEachHold() throws Exception {
        BlockingQueue<String> events = new LinkedBlockingQueue<>();
        keeper.addObserver((template, mode) -> new ClaimObserver() {
            @Override
            public void granted(Duration waited, boolean handedOver) {
                events.add("granted");
            }

            @Override
            public void released(Duration held) {
                events.add("released");
            }

            @Override
            public void lost(Duration held, Loss.Reason reason) {
                events.add("lost");
            }
        });

        borrow().close();

        for (int i = 0; i < KeptLockHeuristic.STREAK + 2; i++) {
            assertThat(List.of(events.take(), events.take())).containsExactly("granted", "released");
        }

        KeptHold last = (KeptHold) lock.acquire();
        last.grant().lose(Loss.Reason.BROKEN, "");
        assertThat(List.of(events.take(), events.take())).containsExactly("granted", "lost");
        assertThat(last.lost().get().token()).isEqualTo(last.token());
    }
}
