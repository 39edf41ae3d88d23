package io.locker.testsupport;

import static io.locker.api.AcquireOptions.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.LockInfo;
import io.locker.api.LockName;
import io.locker.api.OutcomeUnknownException;
import io.locker.spi.LockRecord;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions.NewSession;
import io.locker.spi.Swap;
import io.locker.spi.Swap.Taken;
import io.locker.spi.SwapResult;
import io.locker.testkit.Await;
import io.locker.testkit.DetectsKnownFault;
import io.locker.testkit.WakeRecorder;
import io.locker.testsupport.server.FaultProxy;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The contract tests for a networked store whose connections are cut, frozen or shared by many threads. */
@Execution(ExecutionMode.CONCURRENT)
public abstract class StoreConnectionContract {
    private static final LockName NAME = new LockName("orders");
    private static final Duration SHORT_LEASE = Duration.ofSeconds(3);
    private static final Duration LONG_LEASE = Duration.ofMinutes(2);

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    /** Constructor for subclasses to call. */
    protected StoreConnectionContract() {}

    /**
     * Returns the address of this test's store, which is initially empty.
     *
     * @return the address; the test is skipped unless it names a single server on the loopback address
     */
    protected abstract String address();

    /**
     * Opens a client.
     *
     * @param address the address of the store
     * @return the client, which the suite closes
     */
    protected abstract StoreBackend open(String address);

    @AfterEach
    final void closeAll() throws Exception {
        threads.shutdownNow();
        for (AutoCloseable each : opened) {
            each.close();
        }
    }

    private <T extends AutoCloseable> T closedLater(T resource) {
        opened.push(resource);
        return resource;
    }

    private FaultProxy proxy() {
        URI server = URI.create(address());
        assumeTrue("127.0.0.1".equals(server.getHost()), "The proxy supports only a single server on this machine.");
        return closedLater(new FaultProxy(server.getPort()));
    }

    private String through(FaultProxy proxy) {
        return address().replace(":" + URI.create(address()).getPort(), ":" + proxy.port());
    }

    private DistributedLock lock(String address, Duration lease) {
        return closedLater(Locker.using(open(address), LockerOptions.defaults().withLease(lease)))
                .lock(NAME.value());
    }

    @Test
    final void aWriteWithALostResponseHasAnUnknownOutcomeAndIsNotResent() {
        FaultProxy proxy = proxy();
        StoreBackend store = closedLater(open(through(proxy)));
        StoreBackend observer = closedLater(open(address()));
        proxy.silence();

        Future<LockRecord> post = threads.submit(() -> store.post(NAME, List.of("claim"), Set.of()));
        Await.until("the post has arrived", () -> !observer.read(NAME).isEmpty());
        proxy.cut();

        assertThatThrownBy(() -> Await.get(post)).hasCauseInstanceOf(OutcomeUnknownException.class);
        assertThat(store.read(NAME).inbox()).hasSize(1);
    }

    @Test
    final void afterACutTheSessionLivesAndHearsWakeUpsAgain() {
        FaultProxy proxy = proxy();
        StoreBackend store = closedLater(open(through(proxy)));
        WakeRecorder woken = new WakeRecorder();
        store.sessions().open(new NewSession("waiter", LONG_LEASE, "waiter"), woken);
        int gaps = woken.gaps();

        proxy.cut();

        Await.until("the gap is reported", () -> woken.gaps() > gaps);
        assertThat(store.sessions().beat("waiter")).isTrue();
        closedLater(open(address())).post(NAME, List.of(), Set.of("waiter"));
        Await.until("the wake-up", () -> woken.heard(NAME));
    }

    /** The fault of curator#1193. */
    @Test
    @DetectsKnownFault("U24")
    final void aReleaseThatLosesItsConnectionStillFreesTheLock() throws Exception {
        FaultProxy proxy = proxy();
        DistributedLock lock = lock(through(proxy), LONG_LEASE);
        Hold first = lock.acquire(within(Await.SOON));
        proxy.freeze();

        first.close();
        proxy.cut();
        proxy.thaw();

        lock(address(), LONG_LEASE).acquire(within(Await.SOON)).close();
        assertThat(lock.acquire(within(Await.SOON)).token()).isGreaterThan(first.token());
    }

    /** The fault of curator#1121. */
    @Test
    @DetectsKnownFault("A5")
    final void aClientThatComesBackDoesNotInheritItsOldGrant() throws Exception {
        FaultProxy proxy = proxy();
        DistributedLock lock = lock(through(proxy), SHORT_LEASE);
        Hold old = lock.acquire(within(Await.SOON));
        proxy.freeze();
        Await.get(old.lost());

        proxy.cut();
        proxy.thaw();
        Hold next = lock.acquire(within(Await.SOON));

        assertThat(next.session()).isNotEqualTo(old.session());
        assertThat(next.token().revision()).isGreaterThan(old.token().revision());
        assertThat(old.isValid()).isFalse();
    }

    /** The fault of etcd#9921 and etcd#11456. */
    @Test
    @DetectsKnownFault({"U22", "A1"})
    final void aWaiterWhoseSessionExpiredIsNotGrantedTheLock() throws Exception {
        FaultProxy proxy = proxy();
        DistributedLock direct = lock(address(), LONG_LEASE);
        Hold first = direct.acquire(within(Await.SOON));
        CompletableFuture<Hold> waiter = lock(through(proxy), SHORT_LEASE).acquireAsync(within(LONG_LEASE));
        Await.until(
                "the waiter is in the queue", () -> !direct.inspect().waiters().isEmpty());
        proxy.freeze();

        first.close();
        Hold next = lock(address(), LONG_LEASE).acquire(within(Await.SOON));
        proxy.thaw();

        Await.until(
                "the waiter has failed or queued again",
                () -> waiter.isDone() || !direct.inspect().waiters().isEmpty());
        assertThat(waiter.exceptionally(failure -> next).getNow(next)).isSameAs(next);
        assertThat(direct.inspect().holders())
                .extracting(LockInfo.Holder::token)
                .containsExactly(next.token());
    }

    @Test
    final void concurrentSwapsSucceedOrFailIndependently() throws Exception {
        StoreBackend store = closedLater(open(address()));
        StoreBackend other = closedLater(open(address()));
        List<Callable<SwapResult>> swaps = new ArrayList<>();
        for (int i = 0; i < 60; i++) {
            LockName name = new LockName("lock " + i);
            if (i % 3 == 0) {
                other.compareAndSet(new Swap(name, 0, "theirs", Taken.NOTHING, Set.of()));
            }
            swaps.add(() -> store.compareAndSet(new Swap(name, 0, name.value(), Taken.NOTHING, Set.of())));
        }

        List<Future<SwapResult>> results = threads.invokeAll(swaps);

        for (int i = 0; i < results.size(); i++) {
            SwapResult result = results.get(i).get();
            LockRecord stored = other.read(new LockName("lock " + i));
            assertThat(result.applied()).isEqualTo(i % 3 != 0);
            assertThat(result.record().document()).isEqualTo(stored.document());
            assertThat(result.record().revision()).isEqualTo(stored.revision());
        }
    }

    @Test
    final void anInterruptedThreadFinishesItsWrite() {
        StoreBackend store = closedLater(open(address()));
        Thread.currentThread().interrupt();
        try {
            assertThat(store.post(NAME, List.of("claim"), Set.of()).inbox()).hasSize(1);
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    @Test
    final void aWriteThatIsTooLargeIsRefusedAndChangesNothing() {
        StoreBackend store = closedLater(open(address()));

        assertThatThrownBy(() -> store.post(NAME, List.of("x".repeat(1_700_000)), Set.of()))
                .isInstanceOf(BackendUnavailableException.class)
                .hasMessageContaining("large");
        assertThat(store.read(NAME).isEmpty()).isTrue();
    }
}
