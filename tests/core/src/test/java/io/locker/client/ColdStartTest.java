package io.locker.client;

import static io.locker.api.AcquireOptions.within;
import static io.locker.client.InterceptedBackend.TIMEOUT;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.SlowJvm;
import io.locker.api.BackendUnavailableException;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.api.OutcomeUnknownException;
import io.locker.client.InterceptedBackend.Kind;
import io.locker.testkit.Await;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Each kind of first call survives a timeout in a JVM that starts slowly. */
final class ColdStartTest {
    private static LockException silence() {
        return new BackendUnavailableException("The backend is silent.", null);
    }

    @Nested
    @ParameterizedClass
    @EnumSource(Kind.class)
    final class TheFirstCall {
        private final InterceptedBackend backend;
        private final DistributedLock lock;

        TheFirstCall(Kind kind) {
            backend = new InterceptedBackend(kind, SlowJvm::client);
            lock = backend.client.lock("a");
        }

        @AfterEach
        void close() {
            backend.close();
        }

        /** Makes a call whose requests time out until one request timeout has passed. */
        private <T> T afterTimeout(Callable<T> call) throws ExecutionException {
            CountDownLatch sent = new CountDownLatch(1);
            long end = backend.time.nanos() + TIMEOUT.toNanos();
            backend.interceptor = (method, request) -> {
                sent.countDown();
                if (method.equals("send")) {
                    return null;
                }
                backend.time.await(end, new CompletableFuture<>());
                throw silence();
            };
            Future<T> result = InterceptedBackend.start(call);
            backend.awaitWithoutTime("the call sends a request", () -> sent.getCount() == 0);
            backend.time.advance(TIMEOUT.minusNanos(1));
            backend.interceptor = InterceptedBackend.NONE;
            backend.awaitWithTime("the call ends", result::isDone);
            return Await.get(result);
        }

        private void awaitWaiters(int count) throws ExecutionException {
            DistributedLock other = backend.other.lock("a");
            Future<?> seen = InterceptedBackend.start(() -> {
                Await.until("the waiters", () -> other.inspect().waiters().size() == count);
                return true;
            });
            backend.awaitWithTime("the queue has changed", seen::isDone);
            Await.get(seen);
        }

        @Test
        void aTryGetsAFreeLock() throws Exception {
            assertThat(afterTimeout(() -> lock.tryAcquire().orElseThrow()).isValid())
                    .isTrue();
        }

        @Test
        void aShortWaitGetsAFreeLock() throws Exception {
            assertThat(afterTimeout(() -> lock.acquire(within(ofMillis(100)))).isValid())
                    .isTrue();
        }

        @Test
        void anUnlimitedWaitGetsAFreeLock() throws Exception {
            assertThat(afterTimeout(() -> lock.acquireAsync().get()).isValid()).isTrue();
        }

        @Test
        void aTicketGetsItsNumber() throws Exception {
            assertThat(afterTimeout(() -> lock.takeTicket().number())).isPositive();
        }

        @Test
        void anInspectionGetsItsAnswer() throws Exception {
            assertThat(afterTimeout(lock::inspect).isFree()).isTrue();
        }

        @Test
        void aHeldLockStaysBusyAndCancellingLeavesItsQueue() throws Exception {
            DistributedLock other = backend.other.lock("a");
            Hold held = backend.call(other::acquire);
            CompletableFuture<Hold> waiter = afterTimeout(lock::acquireAsync);
            awaitWaiters(1);

            assertThat(waiter.cancel(true)).isTrue();

            awaitWaiters(0);
            assertThat(held.isValid()).isTrue();
        }
    }

    @Nested
    final class AGrantWhoseResponseTimesOut {
        private final InterceptedBackend backend = new InterceptedBackend(Kind.STORE, SlowJvm::client);

        @AfterEach
        void close() {
            backend.close();
        }

        private Hold tryAcquire() throws ExecutionException {
            backend.interceptor = (method, request) -> {
                Object response = request.call();
                if (!method.equals("compareAndSet")) {
                    return response;
                }
                backend.time.advance(TIMEOUT);
                backend.interceptor = InterceptedBackend.NONE;
                throw new OutcomeUnknownException("The response is late.", null);
            };
            Future<Hold> result = InterceptedBackend.start(
                    () -> backend.client.lock("a").tryAcquire().orElseThrow());
            Await.until("the response is late", () -> backend.interceptor.equals(InterceptedBackend.NONE));
            backend.awaitWithTime("the try ends", result::isDone);
            return Await.get(result);
        }

        @Test
        void doesNotMakeTheLockBusyForTheNextAttempt() throws Exception {
            backend.call(tryAcquire()::release);

            backend.awaitWithTime(
                    "the lock is free", () -> backend.other.lock("a").inspect().isFree());
        }

        @Test
        void failsTheTryOfAClientThatHasHadALock() throws Exception {
            backend.call(() -> backend.client.lock("first").acquire().release());

            assertThatThrownBy(this::tryAcquire).cause().isInstanceOf(LockException.class);
        }
    }
}
