package io.locker.client;

import static io.locker.api.AcquireOptions.within;
import static io.locker.client.InterceptedBackend.TIMEOUT;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.api.OutcomeUnknownException;
import io.locker.client.InterceptedBackend.Kind;
import io.locker.internal.failure.ClassLoadingMeter;
import io.locker.internal.failure.ColdStart;
import io.locker.memory.MemoryBackendProvider;
import io.locker.memory.VirtualTime;
import io.locker.spi.Backend;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A client repeats the calls that fail because its JVM is loading classes, and no others. */
final class ColdStartTest {
    private static final Duration FOR_EVER = Duration.ofDays(1);

    private static LockException silence() {
        return new BackendUnavailableException("The backend is silent.", null);
    }

    @Nested
    final class TheRule {
        private final VirtualTime time = new VirtualTime();

        private int attempts(TimeSource clock, Duration timeout, Duration each, LockException failure) {
            AtomicInteger attempts = new AtomicInteger();
            assertThatThrownBy(() -> ColdStart.call(ClassLoadingMeter.on(clock), timeout, () -> {
                        attempts.incrementAndGet();
                        time.advance(each);
                        throw failure;
                    }))
                    .isSameAs(failure);
            return attempts.get();
        }

        @ParameterizedTest(name = "{0}")
        @CsvSource(textBlock = """
            # case,                               loading ms, timeout s, attempt ms, attempts
            a warm JVM and a silent server,       0,          5,         5000,       1
            a quick start and a silent server,    2000,       5,         5000,       1
            a quick start and a refusal,          2000,       5,         2000,       1
            a start that ends before the request, 3000,       5,         8000,       1
            a start that takes most of a timeout, 3500,       5,         5000,       2
            a slow start and a silent server,     20000,      5,         5000,       8
            a slow start and a short timeout,     2000,       1,         1000,       3
            a server's limit on handshakes,       10000,      60,        10000,      4
            a program that always loads classes,  999000,     5,         5000,       60
            """)
        void attemptsEndSoonAfterTheLoading(String name, long loading, long timeout, long each, int expected) {
            assertThat(attempts(
                            new StartingJvm(time, ofMillis(loading)), ofSeconds(timeout), ofMillis(each), silence()))
                    .as(name)
                    .isEqualTo(expected);
        }

        @ParameterizedTest
        @CsvSource({"2, 1", "20, 3"})
        void aSlowOpeningGivesTheClientSpareAttempts(int openingSeconds, int expected) {
            StartingJvm jvm = new StartingJvm(time, ofSeconds(openingSeconds));

            assertThat(attemptsOfNewClient(jvm, Duration.ofMinutes(1))).isEqualTo(expected);
        }

        /** Other threads of the program keep loading classes, but those of the backend are loaded already. */
        @ParameterizedTest
        @CsvSource({"true, 0, 1", "false, 0, 60", "true, 20, 60"})
        void aLaterClientIsColdOnlyWithAnotherBackendOrASlowOpening(boolean same, int openingSeconds, int expected) {
            StartingJvm jvm = new StartingJvm(time, FOR_EVER);
            OpenRequest request = new OpenRequest(BackendUri.parse("memory:"), TIMEOUT, jvm);
            Backend first = same ? silentOnNames(request, new AtomicInteger()) : memory(request);
            try (Locker client = Locker.using(first, LockerOptions.defaults().withTime(jvm))) {
                client.lock(UUID.randomUUID().toString())
                        .tryAcquire()
                        .orElseThrow()
                        .close();
            }

            assertThat(attemptsOfNewClient(jvm, ofSeconds(openingSeconds))).isEqualTo(expected);
        }

        private int attemptsOfNewClient(StartingJvm jvm, Duration opening) {
            AtomicInteger attempts = new AtomicInteger();
            Backend opened = ColdStart.open(new OpenRequest(BackendUri.parse("memory:"), TIMEOUT, jvm), request -> {
                time.advance(opening);
                return silentOnNames(request, attempts);
            });
            try (Locker client = Locker.using(opened, LockerOptions.defaults().withTime(jvm))) {
                assertThatThrownBy(() -> client.names("", "", 1)).isInstanceOf(BackendUnavailableException.class);
            }
            return attempts.get();
        }

        private Backend memory(OpenRequest request) {
            return new MemoryBackendProvider().open(request);
        }

        private Backend silentOnNames(OpenRequest request, AtomicInteger attempts) {
            Backend store = memory(request);
            return (Backend) Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {StoreBackend.class}, (self, method, arguments) -> {
                        if (!method.getName().equals("names")) {
                            return method.invoke(store, arguments);
                        }
                        attempts.incrementAndGet();
                        time.advance(TIMEOUT);
                        throw silence();
                    });
        }

        @Test
        void aRefusedLoginIsNotRepeated() {
            LockException refusal = BackendUnavailableException.refusedLogin("The password is wrong.", null);
            assertThat(attempts(new StartingJvm(time, FOR_EVER), TIMEOUT, TIMEOUT, refusal))
                    .isOne();
        }

        @Test
        void anInterruptEndsTheAttempts() {
            Thread.currentThread().interrupt();
            int attempts = attempts(new StartingJvm(time, FOR_EVER), TIMEOUT, TIMEOUT, silence());
            assertThat(Thread.interrupted()).isTrue();
            assertThat(attempts).isOne();
        }

        @Test
        void aTestClockIgnoresTheJvm() {
            assertThat(attempts(time, TIMEOUT, TIMEOUT, silence())).isOne();
        }
    }

    @Nested
    @ParameterizedClass
    @EnumSource(Kind.class)
    final class TheFirstCall {
        private final InterceptedBackend backend;
        private final DistributedLock lock;

        TheFirstCall(Kind kind) {
            backend = new InterceptedBackend(kind, time -> new StartingJvm(time, FOR_EVER));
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
                boolean unused = backend.time.await(end, new CompletableFuture<>());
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
        private final InterceptedBackend backend =
                new InterceptedBackend(Kind.STORE, time -> new StartingJvm(time, FOR_EVER));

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
