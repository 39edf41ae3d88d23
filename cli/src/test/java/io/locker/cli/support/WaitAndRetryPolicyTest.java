package io.locker.cli.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.credentials.FetchLimit;
import io.locker.memory.VirtualTime;
import io.locker.testkit.Await;
import java.time.Duration;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Whether a command that may not wait repeats a connect that timed out. */
final class WaitAndRetryPolicyTest {

    @Test
    void anUnknownOutcomeWithAPermanentCauseIsNotRetried() {
        LockException bug = BackendUnavailableException.lasting("The backend has a bug.", null);

        assertThat(WaitAndRetryPolicy.mayPass(new OutcomeUnknownException("No response.", null)))
                .isTrue();
        assertThat(WaitAndRetryPolicy.mayPass(new OutcomeUnknownException("No response.", bug)))
                .isFalse();
    }

    private int attempts;

    private int connectAfterOneTimeout(Duration processorWait) throws InterruptedException {
        Supplier<Integer> connect = () -> {
            if (++attempts == 1) {
                Await.letPass(Duration.ofMillis(1_100));
                throw new BackendUnavailableException("The backend did not respond in time.", null);
            }
            return attempts;
        };
        return new WaitAndRetryPolicy(Duration.ZERO, true, processorWait::toNanos)
                .retryUntilDeadline(connect, end -> {});
    }

    @Test
    void aTimeoutOnAnOverloadedMachineIsRetried() throws InterruptedException {
        assertThat(connectAfterOneTimeout(Duration.ofMinutes(1))).isEqualTo(2);
    }

    @Test
    void aTimeoutOnAnIdleMachineIsReported() {
        assertThatThrownBy(() -> connectAfterOneTimeout(Duration.ofMillis(20)))
                .isInstanceOf(BackendUnavailableException.class);
    }

    @Test
    void aWaitShortensTheLimitForCredentialsOnlyWhileTheClientOpens() throws InterruptedException {
        Supplier<Duration> limit =
                () -> Duration.ofNanos(FetchLimit.openingDeadline(new VirtualTime(), 0, Duration.ofSeconds(5)));

        assertThat(new WaitAndRetryPolicy(Duration.ofSeconds(30), true).openUntilDeadline(limit, end -> {}))
                .isBetween(Duration.ofSeconds(5), Duration.ofSeconds(30));
        assertThat(limit.get()).isEqualTo(FetchLimit.USUAL);
    }
}
