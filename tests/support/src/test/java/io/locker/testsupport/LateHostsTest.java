package io.locker.testsupport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.internal.hosts.WritableHosts;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Which runs of a test are repeated. */
final class LateHostsTest {
    private final AtomicInteger runs = new AtomicInteger();

    /** Lets a client give up on a host. */
    private static void miss(String host) {
        CompletableFuture<Boolean> answer = new CompletableFuture<>();
        new WritableHosts(TimeSource.system(), System.nanoTime())
                .visit(List.of(host), silent -> answer.join(), said -> said, said -> {}, silent -> false);
        answer.complete(true);
    }

    @Test
    void aSetUpIsRepeatedOnlyWhileItsOwnHostIsLate() {
        LateHosts.repeatWhileLate(late -> {
            miss(runs.incrementAndGet() == 1 ? "once:1" : "foreign:1");
            late.requireNoneOf("redis://prompt:1,once:1");
        });

        assertThat(runs).hasValue(2);
    }

    @Test
    void aFailedAssertionIsNeverRepeated() {
        AssertionError failure = new AssertionError("Two clients hold the lock.");

        assertThatThrownBy(() -> LateHosts.repeatWhileLate(late -> {
                    runs.incrementAndGet();
                    miss("afterwards:1");
                    throw failure;
                }))
                .isSameAs(failure);
        assertThat(runs).hasValue(1);
    }

    @Test
    void aHostThatIsAlwaysLateFailsTheTest() {
        assertThatThrownBy(() -> LateHosts.repeatWhileLate(late -> {
                    miss("always:1");
                    late.requireNoneOf("redis://always:1");
                }))
                .isInstanceOf(Await.OutOfTime.class);
    }
}
