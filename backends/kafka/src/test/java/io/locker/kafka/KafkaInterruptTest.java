package io.locker.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import io.locker.api.ClaimObserver;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.testsupport.RecordedWarnings;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Kafka's clients fail a request when its thread is interrupted, which is no outage. */
@Timeout(180)
@Tag("ci")
final class KafkaInterruptTest {
    @Test
    void anInterruptedCallerCausesNoWarningOfLostHolds() throws Exception {
        String address = KafkaTestTopic.onSharedBroker("").address();
        try (RecordedWarnings warnings = RecordedWarnings.containing("holder=interrupted-caller")) {
            try (Locker client = Locker.open(address, LockerOptions.defaults().withHolder("interrupted-caller"));
                    Hold hold = client.lock("a").acquire()) {
                // Each lease has a session of its own, which the caller's thread opens.
                AcquireOptions otherLease = AcquireOptions.defaults().lease(Duration.ofMinutes(7));
                Thread.currentThread().interrupt();
                try {
                    client.lock("a").tryAcquire(otherLease).ifPresent(Hold::close);
                } catch (LockException e) {
                    assertThat(e).hasMessageContaining("interrupted");
                } finally {
                    assertThat(Thread.interrupted()).isTrue();
                }

                assertThat(hold.isValid()).isTrue();
            }
            assertThat(warnings.all()).isEmpty();
        }
    }

    @Test
    void aWaiterWhoseRequestIsInterruptedIsNotSaidToKeepWaiting() {
        String address = KafkaTestTopic.onSharedBroker("").address();
        try (RecordedWarnings warnings = RecordedWarnings.containing("name=interrupted-waiter")) {
            try (Locker client = Locker.open(address)) {
                client.lock("first").tryAcquire().orElseThrow().close();
                // An observer runs on the caller's thread, after the acquire has checked for an interrupt.
                client.addObserver((name, mode) -> {
                    Thread.currentThread().interrupt();
                    return new ClaimObserver() {};
                });
                AcquireOptions otherLease = AcquireOptions.defaults().lease(Duration.ofMinutes(7));

                assertThatThrownBy(() -> client.lock("interrupted-waiter").acquire(otherLease))
                        .isInstanceOf(InterruptedException.class);
            }
            assertThat(warnings.all()).isEmpty();
        }
    }
}
