package io.locker.tableclient;

import static io.locker.tableclient.ServiceClientFixture.LOCK;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.protocol.LockOperation;
import io.locker.statemachine.ClaimId;
import io.locker.tableclient.ServiceClientFixture.Client;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The minimum hold time of a caller to whom another caller of its client has handed the lock. */
final class HandedOverMinimumTest {
    private static final Duration DELAY = Duration.ofMillis(700);
    private static final Duration LEAST = Duration.ofSeconds(1);
    private static final Duration MOMENT = Duration.ofMillis(10);

    private final ServiceClientFixture service = new ServiceClientFixture();
    private final Client a = service.join();
    private final Client b = service.join();

    @BeforeEach
    void open() {
        a.open("a1");
        b.open("b1");
    }

    @Test
    void aSlowResponseToTheFirstAcquireDoesNotShortenIt() {
        ClaimId first = joinableAcquire();
        delayResponses();

        assertKeptAfterHandOver(first);
    }

    @Test
    void aSlowGrantAfterAWaitNeitherShortensNorProlongsIt() {
        ClaimId blocking = b.acquire("b1");
        service.settle();
        ClaimId first = joinableAcquire();
        service.pass(Duration.ofSeconds(2));
        b.release(blocking);
        delayResponses();

        assertKeptAfterHandOver(first);
    }

    private ClaimId joinableAcquire() {
        return a.acquire("a1", LockOperation.WaitMode.QUEUE, List.of());
    }

    private void delayResponses() {
        a.deaf = true;
        service.settle();
        service.pass(DELAY);
        a.deaf = false;
        service.settle();
    }

    private void assertKeptAfterHandOver(ClaimId first) {
        ClaimId second = joinableAcquire();
        a.release(first);
        service.settle();
        assertThat(a.token(second)).as("a hand-over").isEqualTo(a.token(first) + 1);

        a.serviceClient.want(LOCK, new LockOperation.Release(second, LEAST.toNanos() / 1_000), service.now);
        service.pass(LEAST.minus(MOMENT));
        assertThat(isFree()).as("just before the end").isFalse();
        service.pass(MOMENT.multipliedBy(2));
        assertThat(isFree()).as("just after the end").isTrue();
    }

    private boolean isFree() {
        ClaimId attempt = b.acquire("b1", LockOperation.WaitMode.TRY, List.of());
        service.settle();
        return b.token(attempt) > 0;
    }
}
