package io.locker.redis.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.credentials.Credentials;
import io.locker.memory.VirtualTime;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** How many searches a caller causes who calls every 10 ms. */
final class SearchThrottleTest {
    private final BackendUnavailableException outage = new BackendUnavailableException("down", null);
    private final BackendUnavailableException refusal = BackendUnavailableException.lasting("refused", null);

    private final VirtualTime time = new VirtualTime();
    private final SearchThrottle throttle = new SearchThrottle(Credentials.NONE, time);

    private int searchesInTenSeconds(BackendUnavailableException error) {
        AtomicInteger searches = new AtomicInteger();
        for (int call = 0; call < 1_000; call++) {
            assertThatThrownBy(() -> throttle.run(() -> {
                        searches.incrementAndGet();
                        throw error;
                    }))
                    .hasMessage(error.getMessage())
                    .isInstanceOfSatisfying(
                            BackendUnavailableException.class,
                            thrown -> assertThat(thrown.mayPass()).isEqualTo(error.mayPass()));
            time.advance(Duration.ofMillis(10));
        }
        return searches.get();
    }

    @Test
    void anOutageIsProbedTwiceASecond() {
        assertThat(searchesInTenSeconds(outage)).isLessThan(30);
        assertThat(searchesInTenSeconds(outage)).isEqualTo(20);
    }

    @Test
    void aRefusedLoginIsRepeatedEveryFourSeconds() {
        assertThat(searchesInTenSeconds(refusal)).isLessThan(10);
        assertThat(searchesInTenSeconds(refusal)).isBetween(2, 3);
    }
}
