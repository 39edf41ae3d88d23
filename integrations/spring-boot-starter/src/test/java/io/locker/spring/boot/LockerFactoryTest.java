package io.locker.spring.boot;

import static java.time.Duration.ofHours;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.failure.RetryPolicy;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class LockerFactoryTest {
    private final BackendUnavailableException passing = new BackendUnavailableException("It is starting.", null);

    private static int openAfter(BackendUnavailableException firstFailure, Duration timeout) {
        AtomicInteger attempts = new AtomicInteger();
        Supplier<Integer> attempt = () -> {
            if (attempts.incrementAndGet() == 1) {
                throw firstFailure;
            }
            return attempts.get();
        };
        return RetryPolicy.retrying(attempt, timeout, Duration.ofMillis(1), TimeSource.system());
    }

    @Test
    void theStartTriesAgainWithinItsTime() {
        assertThat(openAfter(passing, ofHours(1))).isEqualTo(2);
        assertThatThrownBy(() -> openAfter(passing, Duration.ZERO)).isSameAs(passing);
    }

    @Test
    void aPermanentFailureStopsTheStartAtOnce() {
        BackendUnavailableException lasting = BackendUnavailableException.lasting("It is set up wrongly.", null);
        assertThatThrownBy(() -> openAfter(lasting, ofHours(1))).isSameAs(lasting);
    }
}
