package io.locker.mongodb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.MongoException;
import com.mongodb.MongoTimeoutException;
import io.locker.api.OutcomeUnknownException;
import io.locker.memory.VirtualTime;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.testkit.Await;
import io.locker.versioned.StoreRunner;
import io.locker.versioned.StoreRunner.Kind;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class MongoPoolProbeTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(4);

    private final VirtualTime time = new VirtualTime();
    private final StoreRunner runner =
            new StoreRunner("test", new OpenRequest(BackendUri.parse("mongodb://host"), TIMEOUT, time), 1, 2);
    private final MongoPoolProbe probe = new MongoPoolProbe(time);
    private final AtomicInteger pings = new AtomicInteger();
    private final AtomicInteger commands = new AtomicInteger();
    private final CompletableFuture<Integer> silence = new CompletableFuture<>();

    @AfterEach
    void close() {
        silence.complete(0);
        runner.close();
    }

    @Test
    void noPingIsSentUnlessAHeartbeatHasTimedOut() {
        timeOut(Kind.WRITE);
        timeOut(Kind.READ);

        send(Kind.HEARTBEAT);
        send(Kind.HEARTBEAT);

        assertThat(pings).hasValue(0);
    }

    @Test
    void onlyTheNextHeartbeatPingsAndAResponseEndsThePings() {
        timeOut(Kind.HEARTBEAT);

        send(Kind.WRITE);
        assertThat(pings).hasValue(0);
        send(Kind.HEARTBEAT);
        send(Kind.HEARTBEAT);

        assertThat(pings).hasValue(1);
        assertThat(commands).hasValue(3);
    }

    @Test
    void aTimeoutCountsBeforeTheDriverHasNoticedIt() {
        CompletableFuture<Integer> hanging =
                startHeartbeat(pings::incrementAndGet, () -> commands.incrementAndGet() + silence.join());
        Await.until("the heartbeat is sent", () -> commands.get() == 1);

        advanceUntil(TIMEOUT, "the caller has given up", hanging::isDone);

        assertThatThrownBy(() -> Await.get(hanging)).hasCauseInstanceOf(OutcomeUnknownException.class);
        Await.until("a heartbeat pings", () -> send(Kind.HEARTBEAT) > 0 && pings.get() == 1);
    }

    /** Otherwise a server that needs most of the timeout would never confirm a heartbeat again. */
    @Test
    void aHeartbeatThatTimesOutAfterItsPingIsFollowedByNoPing() {
        timeOut(Kind.HEARTBEAT);
        timeOut(Kind.HEARTBEAT);

        send(Kind.HEARTBEAT);

        assertThat(pings).hasValue(1);
    }

    @Test
    void aFailedPingEndsItsHeartbeatAndTheNextOnePings() {
        timeOut(Kind.HEARTBEAT);
        MongoException refusal = new MongoException("refused");
        Runnable refused = () -> {
            throw refusal;
        };

        assertThatThrownBy(() -> run(Kind.HEARTBEAT, refused, commands::incrementAndGet))
                .isSameAs(refusal);

        assertThat(commands).hasValue(0);
        send(Kind.HEARTBEAT);
        assertThat(pings).hasValue(1);
    }

    @Test
    void aSilentServerGetsTenPingsAndNoHeartbeat() {
        timeOut(Kind.HEARTBEAT);
        Runnable unanswered = () -> {
            pings.incrementAndGet();
            silence.join();
        };
        CompletableFuture<Integer> heartbeat = startHeartbeat(unanswered, commands::incrementAndGet);
        Await.until("the first ping is sent", () -> pings.get() == 1);

        advanceUntil(TIMEOUT.dividedBy(4), "all pings are sent", () -> pings.get() >= 10);
        advanceUntil(TIMEOUT, "the heartbeat has failed", heartbeat::isCompletedExceptionally);

        assertThat(pings).hasValue(10);
        assertThat(commands).hasValue(0);
    }

    /** Also runs the timers that other threads set just too late for the step. */
    private void advanceUntil(Duration step, String what, BooleanSupplier condition) {
        time.advance(step);
        Await.until(what, () -> {
            time.advance(Duration.ZERO);
            return condition.getAsBoolean();
        });
    }

    private CompletableFuture<Integer> startHeartbeat(Runnable ping, Supplier<Integer> command) {
        return CompletableFuture.supplyAsync(
                () -> run(Kind.HEARTBEAT, ping, command), task -> MongoConnection.startThread("caller", task));
    }

    private int send(Kind kind) {
        return run(kind, pings::incrementAndGet, commands::incrementAndGet);
    }

    private void timeOut(Kind kind) {
        Supplier<Integer> late = () -> {
            throw new MongoTimeoutException("late");
        };
        assertThatThrownBy(() -> run(kind, pings::incrementAndGet, late)).isInstanceOf(MongoTimeoutException.class);
    }

    private int run(Kind kind, Runnable ping, Supplier<Integer> command) {
        return runner.run(kind, TIMEOUT, attempt -> probe.run(attempt, ping, command));
    }
}
