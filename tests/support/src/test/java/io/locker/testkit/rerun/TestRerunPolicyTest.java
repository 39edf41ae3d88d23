package io.locker.testkit.rerun;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import io.locker.api.BackendUnavailableException;
import io.locker.testkit.Await;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Runs tests that fail at first, twice. */
@Isolated
final class TestRerunPolicyTest {
    private static final AtomicInteger RUNS = new AtomicInteger();

    @BeforeEach
    @AfterEach
    void forget() {
        TestRerunPolicy.forget(FailsAtFirst.class);
        RUNS.set(0);
    }

    /** Fails when it runs first. Not found by the build, which takes no nested classes. */
    static final class FailsAtFirst {
        @Test
        void waits() {
            Await.until(Duration.ZERO, "the second run", FailsAtFirst::second);
        }

        @Test
        void waitsForAFuture() throws Exception {
            Await.get(second() ? CompletableFuture.completedFuture("") : new CompletableFuture<>(), Duration.ZERO);
        }

        @Test
        void getsNoAnswer() {
            if (!second()) {
                throw new IllegalStateException(new BackendUnavailableException("Nobody answers.", null));
            }
        }

        @Test
        void findsTwoHolders() {
            assertThat(second()).as("alone").isTrue();
        }

        private static boolean second() {
            return RUNS.incrementAndGet() > 1;
        }
    }

    private static long failuresOf(String... methods) {
        LauncherDiscoveryRequest request = LauncherDiscoveryRequestBuilder.request()
                .selectors(Arrays.stream(methods)
                        .map(method -> selectMethod(FailsAtFirst.class, method))
                        .toList())
                .configurationParameter("junit.jupiter.extensions.autodetection.enabled", "true")
                .build();
        SummaryGeneratingListener summary = new SummaryGeneratingListener();
        LauncherFactory.create().execute(request, summary);
        return summary.getSummary().getTestsFailedCount();
    }

    @Test
    void whoRanOutOfTimeMayRunAgain() {
        for (String method : new String[] {"waits", "waitsForAFuture", "getsNoAnswer"}) {
            RUNS.set(0);
            assertThat(failuresOf(method)).as(method).isOne();
            assertThat(failuresOf(method)).as(method).isZero();
            assertThat(RUNS).as(method).hasValue(2);
        }
    }

    @Test
    void whatFailedOtherwiseFailsAgainUnseen() {
        assertThat(failuresOf("findsTwoHolders")).isOne();
        TestRerunPolicy.forget(String.class);
        assertThat(failuresOf("findsTwoHolders")).isOne();
        assertThat(RUNS).hasValue(1);
    }

    @Test
    void aCheckThatMetATimeoutInsteadOfTheExpectedFailureRanOutOfTime() {
        Throwable timeout = new BackendUnavailableException("Nobody answers.", null);

        assertThat(List.<ThrowingCallable>of(
                        () -> assertThat(timeout).hasMessageContaining("certificate"),
                        () -> assertThat(timeout).hasStackTraceContaining("NOPERM"),
                        () -> assertThat(timeout).isInstanceOf(IllegalStateException.class)))
                .allMatch(check -> TestRerunPolicy.timeRanOut(catchThrowable(check)));
    }

    @Test
    void aCheckThatExpectedATimeoutInVainDidNotRunOutOfTime() {
        Throwable other = new IllegalStateException("Two hold the lock.");

        Throwable failed = catchThrowable(() -> assertThat(other).isInstanceOf(BackendUnavailableException.class));

        assertThat(TestRerunPolicy.timeRanOut(failed)).isFalse();
    }

    @Test
    void isForAFewOnly() {
        assertThat(failuresOf("waits")).isOne();
        for (int i = 0; i < TestRerunPolicy.AT_MOST; i++) {
            assertThat(failuresOf("waits")).isZero();
        }
        assertThat(failuresOf("waits")).isOne();
    }
}
