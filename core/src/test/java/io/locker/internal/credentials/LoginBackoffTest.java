package io.locker.internal.credentials;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.NotPermittedException;
import io.locker.memory.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LoginBackoffTest {

    private final VirtualTime time = new VirtualTime();
    private final LoginBackoff backoff = new LoginBackoff(time);
    private final LockException refusal = new NotPermittedException("The password is wrong.", null);

    private boolean mayLogIn(String password) {
        try {
            backoff.check(password);
            return true;
        } catch (LockException e) {
            return false;
        }
    }

    @Test
    void theDelayBetweenRefusedLoginsDoublesUpToFourSeconds() {
        List<Long> logins = new ArrayList<>();
        for (long millis = 0; millis < 15_000; millis += 50) {
            if (mayLogIn("old")) {
                logins.add(millis);
                backoff.failed("old", refusal);
            }
            time.advance(Duration.ofMillis(50));
        }
        assertThat(logins).containsExactly(0L, 250L, 750L, 1_750L, 3_750L, 7_750L, 11_750L);
    }

    @Test
    void onlyOneOfSeveralCallersLogsInAfterTheDelay() {
        backoff.failed("old", refusal);
        time.advance(Duration.ofMinutes(1));
        assertThat(List.of(mayLogIn("old"), mayLogIn("old"))).containsExactly(true, false);
    }

    @Test
    void aDelayedCallerGetsTheRefusal() {
        backoff.failed("old", refusal);
        assertThatThrownBy(() -> backoff.check("old"))
                .isInstanceOf(NotPermittedException.class)
                .hasMessage(refusal.getMessage());

        backoff.failed("old", BackendUnavailableException.lasting("The user is unknown.", null));
        assertThatThrownBy(() -> backoff.check("old"))
                .isInstanceOfSatisfying(
                        BackendUnavailableException.class,
                        e -> assertThat(e.mayPass()).isFalse());
    }

    @Test
    void anotherPasswordIsTriedAtOnce() {
        backoff.failed("old", refusal);
        assertThat(mayLogIn("new")).isTrue();
    }

    @Test
    void aSuccessOrAnOutageEndsTheBackoff() {
        backoff.failed("old", refusal);
        backoff.succeeded();
        assertThat(mayLogIn("old")).isTrue();

        backoff.failed("old", refusal);
        backoff.failed("old", new BackendUnavailableException("The server is down.", null));
        assertThat(mayLogIn("old")).isTrue();
    }

    @Test
    void aRepeatedRefusalKeepsItsTypeCauseAndMeaning() {
        Exception cause = new Exception("from the driver");
        for (LockException first : List.of(
                NotPermittedException.refusedLogin("a", cause),
                BackendUnavailableException.refusedLogin("a", cause),
                new NotPermittedException("a", cause),
                BackendUnavailableException.lasting("a", cause))) {
            backoff.failed("old", first);
            assertThatThrownBy(() -> backoff.check("old"))
                    .hasCause(cause)
                    .isInstanceOfSatisfying(
                            first.getClass(),
                            again -> assertThat(again.isLoginRefused()).isEqualTo(first.isLoginRefused()));
        }
    }
}
