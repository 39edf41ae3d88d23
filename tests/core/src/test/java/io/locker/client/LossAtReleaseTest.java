package io.locker.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.DistributedLock;
import io.locker.api.LockLostException;
import io.locker.api.Loss;
import io.locker.client.InterceptedBackend.Kind;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A body has ended with a valid hold, and only the release shows that the store no longer has the grant. */
final class LossAtReleaseTest {
    @Test
    void aBreakFailsTheCall() {
        try (InterceptedBackend backend = new InterceptedBackend(Kind.STORE)) {
            assertThatThrownBy(() -> call(backend, hold -> "done", () -> breakLock(backend)))
                    .cause()
                    .isInstanceOfSatisfying(LockLostException.class, lost -> {
                        assertThat(lost.loss().reason()).isEqualTo(Loss.Reason.BROKEN);
                        assertThat(lost.result()).isEqualTo("done");
                    });
        }
    }

    @Test
    void theFailureOfTheBodyIsTheCauseOfTheLoss() {
        IOException failure = new IOException("planted by the test");
        DistributedLock.Body<String> failing = hold -> {
            throw failure;
        };
        try (InterceptedBackend backend = new InterceptedBackend(Kind.STORE)) {
            assertThatThrownBy(() -> call(backend, failing, () -> breakLock(backend)))
                    .cause()
                    .isInstanceOf(LockLostException.class)
                    .hasCause(failure);
        }
    }

    @Test
    void aLeaseThatEndsDuringASlowReleaseDoesNotFailTheCall() throws Exception {
        try (InterceptedBackend backend = new InterceptedBackend(Kind.STORE)) {
            assertThat(call(backend, hold -> "done", () -> backend.time.advance(Duration.ofHours(2))))
                    .isEqualTo("done");
        }
    }

    private static void breakLock(InterceptedBackend backend) {
        backend.other.lock("x").breakHolds("a test");
    }

    private static String call(InterceptedBackend backend, DistributedLock.Body<String> body, Runnable beforeRelease)
            throws Exception {
        return backend.call(() -> backend.client.lock("x").call(hold -> {
            backend.interceptor = (method, request) -> {
                backend.interceptor = InterceptedBackend.NONE;
                beforeRelease.run();
                return request.call();
            };
            return body.run(hold);
        }));
    }
}
