package io.locker.internal.concurrent;

import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

final class FuturesTest {
    @Test
    void anUncheckedFailureReachesTheCallerUnchanged() {
        for (Throwable failure : List.of(new IllegalStateException(), new LinkageError())) {
            assertThatThrownBy(() -> Futures.join(failedFuture(failure))).isSameAs(failure);
        }
    }

    @Test
    void aCheckedFailureIsWrapped() {
        IOException failure = new IOException();

        assertThatThrownBy(() -> Futures.join(failedFuture(failure)))
                .isInstanceOf(CompletionException.class)
                .cause()
                .isSameAs(failure);
    }
}
