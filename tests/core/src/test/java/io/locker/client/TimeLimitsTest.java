package io.locker.client;

import static io.locker.api.AcquireOptions.within;
import static io.locker.client.InterceptedBackend.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.api.BackendUnavailableException;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.api.LockMode;
import io.locker.api.MultiHold;
import io.locker.api.OutcomeUnknownException;
import io.locker.client.InterceptedBackend.Kind;
import io.locker.testkit.Await;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Calls end at their bound on a silent backend. The test clock stops at that bound, so a longer call never ends. */
@ParameterizedClass
@EnumSource(Kind.class)
final class TimeLimitsTest {

    private static final Duration WAIT = Duration.ofSeconds(1);

    private final InterceptedBackend backend;
    private final Locker client;
    private final DistributedLock lock;
    private final AtomicInteger requests = new AtomicInteger();
    private final Kind kind;

    /** The clock waits for these requests, because one that began later would end later. */
    private int parallelRequests = 1;

    TimeLimitsTest(Kind kind) {
        this.kind = kind;
        backend = new InterceptedBackend(kind);
        client = backend.client;
        lock = client.lock("a");
    }

    @AfterEach
    void close() {
        backend.close();
    }

    private void openSession() throws ExecutionException {
        backend.call(() -> client.lock("first").acquire().release());
    }

    /** From now on, each request fails after the given time. A service's connection sends without blocking. */
    private void failAfter(Duration delay) {
        backend.interceptor = (method, request) -> {
            long end = backend.time.nanos() + delay.toNanos();
            requests.incrementAndGet();
            if (method.equals("send")) {
                return null;
            }
            backend.time.await(end, new CompletableFuture<>());
            throw new BackendUnavailableException("The backend is silent.", null);
        };
    }

    private Future<?> runFor(Duration bound, Callable<?> call) {
        Future<?> result = InterceptedBackend.start(call);
        backend.awaitWithoutTime("the call sends a request", () -> requests.get() >= parallelRequests);
        backend.time.advance(bound);
        backend.awaitWithoutTime("the call ends at its bound", result::isDone);
        return result;
    }

    private void assertFailsWithin(Duration bound, Class<? extends LockException> failure, Callable<?> call) {
        failAfter(TIMEOUT);
        Future<?> result = runFor(bound, call);
        assertThatThrownBy(() -> Await.get(result)).cause().isInstanceOf(failure);
    }

    @Test
    void aTryEndsAfterOneRequestTimeout() throws Exception {
        openSession();
        assertFailsWithin(TIMEOUT, BackendUnavailableException.class, lock::tryAcquire);
    }

    @Test
    void aTryWithoutASessionEndsAfterOneRequestTimeout() {
        assertFailsWithin(TIMEOUT, BackendUnavailableException.class, lock::tryAcquire);
    }

    @Test
    void aWaitOfZeroEndsAfterOneRequestTimeout() throws Exception {
        openSession();
        assertFailsWithin(TIMEOUT, BackendUnavailableException.class, () -> lock.acquire(within(Duration.ZERO)));
    }

    @Test
    void aLimitedWaitEndsOneRequestTimeoutAfterItsLimit() throws Exception {
        openSession();
        assertFailsWithin(WAIT.plus(TIMEOUT), LockException.class, () -> lock.acquire(within(WAIT)));
    }

    /** The first response arrives shortly before the deadline, and calls for another request, which hangs. */
    @Test
    void aSlowResponseDoesNotRestartTheTimeoutOfATry() throws Exception {
        openSession();
        backend.call(() -> backend.other.lock("a").acquire());
        long respondAt = backend.time.nanos() + TIMEOUT.minus(WAIT).toNanos();
        backend.interceptor = (method, request) -> {
            failAfter(TIMEOUT);
            requests.incrementAndGet();
            backend.time.await(respondAt, new CompletableFuture<>());
            return request.call();
        };
        Future<?> result = InterceptedBackend.start(lock::tryAcquire);
        backend.awaitWithoutTime("the call sends a request", () -> requests.get() > 0);
        backend.time.advance(TIMEOUT.minus(WAIT));
        backend.awaitWithoutTime("the response is handled", () -> requests.get() > 1 || result.isDone());

        backend.time.advance(WAIT.plusMillis(500)); // a busy lock may have to be recalled

        // The caller's thread may set its last timer only now.
        backend.awaitWithTime("the try ends", result::isDone);
        assertThat(backend.time.nanos()).isLessThan(respondAt + TIMEOUT.toNanos());
    }

    @Test
    void aTryThatTimedOutReleasesALateGrant() throws Exception {
        openSession();
        backend.interceptor = (method, request) -> {
            long end = backend.time.nanos() + TIMEOUT.toNanos();
            failAfter(TIMEOUT);
            requests.incrementAndGet();
            backend.time.await(end, new CompletableFuture<>());
            request.call();
            throw new OutcomeUnknownException("The response was lost.", null);
        };
        Future<?> result = runFor(TIMEOUT, () -> lock.tryAcquire().map(Hold::releaseAsync));

        backend.interceptor = InterceptedBackend.NONE;
        backend.time.advance(TIMEOUT);

        Future<Hold> next = backend.other.lock("a").acquireAsync();
        backend.awaitWithTime("another client gets the lock", next::isDone);
        assertThat(result).isDone();
        assertThat(Await.get(next).isValid()).isTrue();
    }

    @Test
    void aReleaseEndsAfterOneRequestTimeout() throws Exception {
        Hold hold = backend.call(lock::acquire);
        assertFailsWithin(TIMEOUT, OutcomeUnknownException.class, hold::release);
    }

    @Test
    void theReleaseOfSeveralLocksEndsAfterOneRequestTimeout() throws Exception {
        MultiHold holds = backend.call(client.all("a", "b", "c")::acquire);
        parallelRequests = kind == Kind.STORE ? 3 : 1;
        assertFailsWithin(TIMEOUT, OutcomeUnknownException.class, holds::release);
    }

    @Test
    void aDowngradeEndsAfterOneRequestTimeout() throws Exception {
        Hold hold = backend.call(lock::acquire);
        assertFailsWithin(TIMEOUT, LockException.class, () -> hold.downgrade(LockMode.SHARED));
    }

    @Test
    void anUpgradeEndsOneRequestTimeoutAfterItsLimit() throws Exception {
        Hold hold = backend.call(lock.update()::acquire);
        assertFailsWithin(WAIT.plus(TIMEOUT), LockException.class, () -> hold.upgrade(within(WAIT)));
    }

    @Test
    void anInspectionEndsAfterOneRequestTimeout() throws Exception {
        openSession();
        assertFailsWithin(TIMEOUT, BackendUnavailableException.class, lock::inspect);
    }

    @Test
    void anUnlimitedWaitDoesNotInheritAnExpiredLimit() throws Exception {
        openSession();
        Hold blocker = backend.call(() -> backend.other.lock("a").acquire());
        CompletableFuture<Boolean> responds = new CompletableFuture<>();
        backend.interceptor = (method, request) -> {
            requests.incrementAndGet();
            responds.join();
            return request.call();
        };
        // On a log or a service, the following claims stay unsent behind this one.
        Future<Hold> unusedEarlier =
                startAndAwaitBlocked(() -> client.lock("earlier").acquire());
        Future<Hold> unusedLimited = startAndAwaitBlocked(() -> lock.acquire(within(WAIT)));
        Future<Hold> unlimited = startAndAwaitBlocked(lock::acquire);

        backend.time.advance(WAIT.plus(TIMEOUT));
        responds.complete(true);

        CompletableFuture<Boolean> queued = new CompletableFuture<>();
        blocker.onContended(() -> queued.complete(true));
        backend.awaitWithTime("the waiter is queued", () -> queued.isDone() || unlimited.isDone());
        backend.call(blocker::release);
        backend.awaitWithTime("the wait ends", unlimited::isDone);
        assertThat(Await.get(unlimited).isValid()).isTrue();
    }

    private static Future<Hold> startAndAwaitBlocked(Callable<Hold> call) {
        FutureTask<Hold> task = new FutureTask<>(call);
        Thread thread = new Thread(task);
        thread.setDaemon(true);
        thread.start();
        InterceptedBackend.awaitBlocked(thread);
        return task;
    }
}
