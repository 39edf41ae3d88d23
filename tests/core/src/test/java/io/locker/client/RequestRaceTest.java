package io.locker.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.AcquireOptions;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.LockInfo;
import io.locker.api.LockMode;
import io.locker.api.Loss;
import io.locker.api.OutcomeUnknownException;
import io.locker.api.Release;
import io.locker.client.InterceptedBackend.Kind;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.testkit.Await;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A client closes or times out while one of its requests is under way. */
final class RequestRaceTest {
    private final CompletableFuture<Boolean> intercepted = new CompletableFuture<>();
    private final CompletableFuture<Boolean> resumed = new CompletableFuture<>();

    @ParameterizedTest
    @EnumSource(names = {"LOG", "SERVICE"})
    void aCloseEndsAnInspectionThatAwaitsItsResponse(Kind kind) throws Exception {
        try (InterceptedBackend backend = new InterceptedBackend(kind)) {
            DistributedLock lock = backend.client.lock("x");
            backend.call(lock::inspect);
            backend.interceptor = (method, dropped) -> {
                intercepted.complete(true);
                return 1_000L;
            };
            Future<LockInfo> inspection = InterceptedBackend.start(lock::inspect);
            backend.awaitWithoutTime("the request is sent", intercepted::isDone);

            backend.client.close();

            assertThatThrownBy(() -> Await.get(inspection)).hasMessageContaining("The client is closed.");
        }
    }

    @Test
    void aDowngradeWithoutAResponseEndsTheExclusiveHold() throws Exception {
        try (InterceptedBackend backend = new InterceptedBackend(Kind.STORE)) {
            Hold writer = backend.call(backend.client.lock("x")::acquire);
            backend.interceptor = (method, request) -> {
                request.call();
                intercepted.complete(true);
                throw new OutcomeUnknownException("The test has dropped the response.", null);
            };
            Future<Hold> downgrade = InterceptedBackend.start(() -> writer.downgrade(LockMode.SHARED));
            backend.awaitWithoutTime("the store has the downgrade", intercepted::isDone);
            backend.time.advance(InterceptedBackend.TIMEOUT);
            backend.awaitWithTime("the downgrade fails", downgrade::isDone);
            assertThatThrownBy(downgrade::get).hasCauseInstanceOf(OutcomeUnknownException.class);

            try (Hold reader = backend.call(backend.other.lock("x").shared()::acquire)) {
                assertThat(reader.isValid()).isTrue();
                assertThat(writer.isValid()).isFalse();
            }
            assertThat(Await.loss(writer).reason()).isEqualTo(Loss.Reason.BACKEND_DOWN);
            backend.interceptor = InterceptedBackend.NONE;
            backend.awaitWithTime(
                    "the lock is free", () -> backend.other.lock("x").inspect().isFree());
        }
    }

    @Test
    void aCloseSendsAQueuedReleaseWithItsMinimumHoldTime() throws Exception {
        try (InterceptedBackend backend = new InterceptedBackend(Kind.SERVICE)) {
            DistributedLock lock = backend.client.lock("x");
            Hold hold =
                    backend.call(() -> lock.acquire(AcquireOptions.defaults().holdAtLeast(Duration.ofHours(1))));
            backend.interceptor = (method, request) -> {
                intercepted.complete(true);
                resumed.join();
                return request.call();
            };
            Future<LockInfo> _ = InterceptedBackend.start(lock::inspect);
            backend.awaitWithoutTime("another request occupies the connection", intercepted::isDone);
            Future<Release> release = hold.releaseAsync();
            Thread closer = DaemonThreads.start("closer", backend.client::close);
            Await.until("the close waits", () -> closer.getState() == Thread.State.WAITING);

            resumed.complete(true);
            backend.awaitWithoutTime("the client is closed", () -> !closer.isAlive());

            Optional<Hold> next = backend.call(backend.other.lock("x")::tryAcquire);
            assertThat(next).isEmpty();
            assertThat(Await.get(release)).isEqualTo(Release.RELEASED);
        }
    }
}
