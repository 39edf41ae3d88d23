package io.locker.versioned;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.NotPermittedException;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.memory.VirtualTime;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import io.locker.versioned.StoreRunner.Kind;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The runner, with room for one request and one heartbeat. */
final class StoreRunnerTest {
    private static final Duration TIMEOUT = Duration.ofHours(1);

    private final VirtualTime time = new VirtualTime();
    private final StoreRunner manual = runner(time);
    private final StoreRunner real = runner(TimeSource.system());
    private final CompletableFuture<Boolean> serverResponds = new CompletableFuture<>();
    private final CompletableFuture<Attempt> hanging = new CompletableFuture<>();
    private final AtomicInteger sent = new AtomicInteger();

    @AfterEach
    void close() {
        serverResponds.complete(true);
        manual.close();
        real.close();
    }

    @ParameterizedTest
    @CsvSource({"READ,NOTHING_CHANGED", "CLOCK,NOTHING_CHANGED", "WRITE,UNKNOWN", "HEARTBEAT,UNKNOWN"})
    void aRequestThatHangsTimesOutAndIsAborted(Kind kind, LockException.Effect effect) throws ExecutionException {
        CompletableFuture<Boolean> aborted = new CompletableFuture<>();
        CompletableFuture<Throwable> call = hang(kind, attempt -> attempt.onAbandon(() -> aborted.complete(true)));

        assertThat(timeOut(call))
                .isInstanceOfSatisfying(
                        LockException.class, e -> assertThat(e.effect()).isEqualTo(effect))
                .hasMessageContaining("host")
                .hasMessageNotContaining("secret");
        assertThat(Await.get(aborted)).isTrue();
    }

    @Test
    void aWriteThatTimedOutUnsentCannotBeSentLater() throws ExecutionException {
        assertThat(timeOut(hang(Kind.WRITE, Attempt::notSent))).isInstanceOf(BackendUnavailableException.class);

        hanging.join().notSent();
        assertThatThrownBy(hanging.join()::sending).isInstanceOf(BackendUnavailableException.class);
    }

    @Test
    void aStoreSuppliesTheMessageOfATimeoutButNotItsType() throws ExecutionException {
        assertThat(timeOut(hang(Kind.WRITE, attempt -> attempt.describeTimeout(StoreRunnerTest::throttled))))
                .isInstanceOf(OutcomeUnknownException.class)
                .hasMessage("Throttled.");
    }

    @Test
    void anAbandonedRequestHoldsUpWritesButNoHeartbeat() throws ExecutionException {
        assertThat(timeOut(hang(Kind.READ, attempt -> {}))).isNotNull();

        assertThatThrownBy(() -> send(Kind.WRITE, Duration.ofMillis(20)))
                .isInstanceOf(BackendUnavailableException.class);
        assertThat(send(Kind.HEARTBEAT, TIMEOUT)).isEqualTo(1);
        serverResponds.complete(true);
        assertThat(send(Kind.WRITE, TIMEOUT)).isEqualTo(2);
    }

    @Test
    void closingEndsRunningAndQueuedCalls() throws ExecutionException {
        CompletableFuture<Throwable> running = hang(Kind.WRITE, attempt -> {});
        CompletableFuture<Throwable> first = call(Kind.WRITE, attempt -> sent.incrementAndGet());
        CompletableFuture<Throwable> second = call(Kind.WRITE, attempt -> sent.incrementAndGet());

        manual.close();

        assertThat(Await.get(running)).isInstanceOf(OutcomeUnknownException.class);
        assertThat(Await.get(first)).isInstanceOf(BackendUnavailableException.class);
        assertThat(Await.get(second)).hasMessageContaining("closed");
        assertThat(sent).hasValue(0);
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void aRoutineFailureIsRetriedAfterTheServersPause(Kind kind) {
        Duration pause = Duration.ofMillis(100);
        long start = System.nanoTime();

        long retriedAt = real.run(kind, TIMEOUT, attempt -> {
            if (sent.incrementAndGet() == 1) {
                attempt.pause(pause);
                throw attempt.retry(throttled());
            }
            return System.nanoTime();
        });

        assertThat(Duration.ofNanos(retriedAt - start)).isGreaterThanOrEqualTo(pause);
    }

    @Test
    void aPauseThatTheServerRequestsLastsAtMostHalfAMinute() {
        Duration timeout = Duration.ofSeconds(5);
        assertThatThrownBy(() -> manual.run(Kind.READ, timeout, attempt -> {
                    attempt.pause(Duration.ofSeconds(Long.MAX_VALUE));
                    throw attempt.retry(throttled());
                }))
                .hasMessage("Throttled.");

        assertThatThrownBy(() -> send(Kind.WRITE, timeout)).hasMessageContaining("pauses");
        assertThat(send(Kind.HEARTBEAT, timeout)).isEqualTo(1);
        time.advance(Duration.ofSeconds(30));
        assertThat(send(Kind.WRITE, timeout)).isEqualTo(2);
    }

    @ParameterizedTest
    @EnumSource(names = {"WRITE", "HEARTBEAT"})
    void aWriteWithAnUnknownOutcomeIsNeverRepeated(Kind kind) {
        assertThatThrownBy(() -> real.run(kind, Await.SOON, attempt -> {
                    throw attempt.retry(unanswered());
                }))
                .isInstanceOf(OutcomeUnknownException.class);

        assertThat(sent).hasValue(1);
    }

    @Test
    void anUnansweredReadGetsThreeAttempts() {
        assertThatThrownBy(() -> real.read(attempt -> {
                    throw unanswered();
                }))
                .isInstanceOf(BackendUnavailableException.class);

        assertThat(sent).hasValue(3);
    }

    @Test
    void aRefusedSecretBacksOffButANewOneDoesNot() {
        failToLogIn("old");
        failToLogIn("old");
        assertThat(sent).hasValue(1);

        time.advance(Duration.ofMillis(250));
        failToLogIn("old");
        failToLogIn("new");
        assertThat(sent).hasValue(3);
    }

    private void failToLogIn(String secret) {
        assertThatThrownBy(() -> manual.read(attempt -> {
                    attempt.loggingIn(secret);
                    sent.incrementAndGet();
                    throw attempt.loginRefused(new NotPermittedException("Refused.", null));
                }))
                .isInstanceOf(NotPermittedException.class);
    }

    private int send(Kind kind, Duration timeout) {
        return manual.run(kind, timeout, attempt -> sent.incrementAndGet());
    }

    private CompletableFuture<Throwable> hang(Kind kind, Consumer<Attempt> prepare) throws ExecutionException {
        CompletableFuture<Throwable> call = call(kind, attempt -> {
            prepare.accept(attempt);
            hanging.complete(attempt);
            return serverResponds.join();
        });
        Await.get(hanging);
        return call;
    }

    private CompletableFuture<Throwable> call(Kind kind, Function<Attempt, Object> request) {
        return CompletableFuture.supplyAsync(
                () -> catchThrowable(() -> manual.run(kind, TIMEOUT, request)),
                task -> DaemonThreads.start("caller", task));
    }

    private Throwable timeOut(CompletableFuture<Throwable> call) {
        Await.until("the call has ended", () -> {
            time.advance(TIMEOUT);
            return call.isDone();
        });
        return call.join();
    }

    private LockException unanswered() {
        return new OutcomeUnknownException("No response. attempt=" + sent.incrementAndGet(), null);
    }

    private static LockException throttled() {
        return new BackendUnavailableException("Throttled.", null);
    }

    private static StoreRunner runner(TimeSource time) {
        return new StoreRunner(
                "test", new OpenRequest(BackendUri.parse("test://user:secret@host"), TIMEOUT, time), 1, 1);
    }
}
