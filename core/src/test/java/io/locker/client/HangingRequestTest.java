package io.locker.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.Ticket;
import io.locker.driver.ClientThreads;
import io.locker.memory.MemoryBackendProvider;
import io.locker.memory.VirtualTime;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What waits for long on one of the client's threads holds up nothing else. */
final class HangingRequestTest {
    private static final Duration LEASE = Duration.ofMinutes(10);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int IO_THREADS = 4;

    private final VirtualTime time = new VirtualTime();
    private final CompletableFuture<Boolean> mayAnswer = new CompletableFuture<>();
    /** The first argument of each call that hangs. */
    private final BlockingQueue<Object> hanging = new LinkedBlockingQueue<>();

    private volatile String hangingMethod = "";
    private final Locker locker = Locker.using(
            gate(
                    StoreBackend.class,
                    new MemoryBackendProvider()
                            .open(new OpenRequest(BackendUri.parse("memory:" + UUID.randomUUID()), TIMEOUT, time))),
            LockerOptions.defaults()
                    .withLease(LEASE)
                    .withRequestTimeout(TIMEOUT)
                    .withTime(time));

    private <T> T gate(Class<T> type, Object inner) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, args) -> {
            if (method.getName().equals(hangingMethod)) {
                hanging.add(args[0]);
                mayAnswer.join();
            }
            Object result = method.invoke(inner, args);
            return result instanceof StoreSessions ? gate(StoreSessions.class, result) : result;
        }));
    }

    private Object awaitHanging() throws InterruptedException {
        Object argument = hanging.poll(1, TimeUnit.MINUTES);
        assertThat(argument).as("a further request is sent").isNotNull();
        return argument;
    }

    private void occupyAllThreads() throws InterruptedException {
        hangingMethod = "compareAndSet";
        for (int i = 0; i < IO_THREADS; i++) {
            CompletableFuture<Hold> _ = locker.lock("earlier/" + i).acquireAsync();
            awaitHanging();
        }
        hangingMethod = "";
    }

    @AfterEach
    void close() {
        mayAnswer.complete(true);
        locker.close();
    }

    @Test
    void aSessionSendsItsHeartbeatWhileThatOfAnotherHangs() throws Exception {
        try (Hold one = locker.lock("a").acquire();
                Hold other = locker.lock("b").acquire(AcquireOptions.defaults().lease(LEASE.plusSeconds(1)))) {
            hangingMethod = "beat";

            time.advance(LEASE.dividedBy(2));

            assertThat(List.of(awaitHanging(), awaitHanging()))
                    .containsExactlyInAnyOrder(one.session(), other.session());
        }
    }

    @Test
    void anUnsentAcquireFailsOneRequestTimeoutAfterItsWaitLimit() throws Exception {
        occupyAllThreads();
        CompletableFuture<Hold> late = locker.lock("a").acquireAsync(AcquireOptions.within(Duration.ofSeconds(1)));

        time.advance(TIMEOUT.plusSeconds(1));

        assertThatThrownBy(() -> late.get(1, TimeUnit.MINUTES))
                .cause()
                .isInstanceOf(BackendUnavailableException.class)
                .hasMessageContaining("not sent in time");
    }

    @Test
    void anUnsentAcquireKeepsWaitingWhileTheStoreAnswersOthers() throws Exception {
        occupyAllThreads();
        CompletableFuture<Hold> late = locker.lock("a").acquireAsync(AcquireOptions.within(Duration.ofSeconds(1)));
        time.advance(Duration.ofSeconds(1));
        locker.lock("answered").acquire().close();

        time.advance(TIMEOUT);
        mayAnswer.complete(true);

        try (Hold hold = late.get(1, TimeUnit.MINUTES)) {
            assertThat(hold.isValid()).isTrue();
        }
    }

    @Test
    void aCallbackMayNotWaitForATicket() throws Exception {
        try (Hold hold = locker.lock("a").acquire();
                Ticket ticket = locker.lock("a").takeTicket()) {
            FutureTask<Hold> waiting = new FutureTask<>(ticket::await);

            hold.onDanger(LEASE, waiting);
            time.advance(Duration.ZERO);

            assertThatThrownBy(() -> waiting.get(1, TimeUnit.MINUTES))
                    .cause()
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("use onTurn()");
        }
    }

    @Test
    void anInterruptedCallbackMayNotWaitInLock() throws Exception {
        try (Hold hold = locker.lock("a").acquire()) {
            Lock view = locker.lock("b").asJucLock();
            FutureTask<Boolean> staysInterrupted = new FutureTask<>(() -> {
                Thread.currentThread().interrupt();
                assertThatThrownBy(view::lock)
                        .isInstanceOf(IllegalStateException.class)
                        .hasMessageContaining("use acquireAsync()");
                return Thread.interrupted();
            });

            hold.onDanger(LEASE, staysInterrupted);
            time.advance(Duration.ZERO);

            assertThat(staysInterrupted.get(1, TimeUnit.MINUTES)).isTrue();
            assertThat(locker.lock("b").inspect().isFree()).isTrue();
        }
    }

    @Test
    void callbacksRunWhileATimeoutExceptionIsBeingBuilt() throws Exception {
        ClientThreads threads = new ClientThreads();
        CompletableFuture<Hold> promise = new CompletableFuture<>();
        CompletableFuture<RuntimeException> explanation = new CompletableFuture<>();
        RuntimeException why = new IllegalStateException("too late");

        threads.timeOut(promise, explanation::join);
        threads.callbacks().execute(() -> explanation.complete(why));

        assertThatThrownBy(() -> promise.get(1, TimeUnit.MINUTES)).hasCause(why);
        threads.close();
    }
}
