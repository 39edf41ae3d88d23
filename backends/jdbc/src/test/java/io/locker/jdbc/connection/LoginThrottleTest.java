package io.locker.jdbc.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.testkit.Await;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class LoginThrottleTest {
    private final LoginThrottle throttle = new LoginThrottle();
    private int attempts;

    private String refuse() throws SQLException {
        throw new SQLException("attempt " + ++attempts);
    }

    private static long soon() {
        return System.nanoTime() + Await.SOON.toNanos();
    }

    @Test
    void refusedLoginsBackOffAndEachCallerMakesItsOwnAttempt() throws SQLException {
        long start = System.nanoTime();
        for (int i = 1; i <= 5; i++) {
            assertThatThrownBy(() -> throttle.attempt(soon(), this::refuse)).hasMessage("attempt " + i);
        }

        assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(25 + 50 + 100 + 200));
        assertThat(throttle.attempt(soon(), () -> "connected")).isEqualTo("connected");
        assertThat(throttle.isFailing()).isFalse();
    }

    @Test
    void aCallerPastItsDeadlineGetsTheLastFailure() {
        assertThatThrownBy(() -> throttle.attempt(soon(), this::refuse)).hasMessage("attempt 1");

        assertThatThrownBy(() -> throttle.attempt(System.nanoTime(), this::refuse))
                .hasMessage("attempt 1");
    }
}
