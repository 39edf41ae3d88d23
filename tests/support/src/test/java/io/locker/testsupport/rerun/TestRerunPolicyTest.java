package io.locker.testsupport.rerun;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import io.locker.api.BackendUnavailableException;
import io.locker.api.OutcomeUnknownException;
import io.locker.testkit.Await;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Runs a test that fails once, and runs it again as Maven does. */
final class TestRerunPolicyTest {
    private static final Duration STALLED = TestRerunPolicy.MIN_STALL;
    private static final AtomicReference<@Nullable Throwable> PLANTED = new AtomicReference<>();

    /** Throws the planted failure once. The build does not run nested classes. */
    static final class FailsOnce {
        @Test
        void plain() throws Throwable {
            Throwable failure = PLANTED.getAndSet(null);
            if (failure != null) {
                throw failure;
            }
        }

        @TestFactory
        DynamicTest dynamic() {
            return dynamicTest("fails once", this::plain);
        }
    }

    @AfterEach
    void forget() {
        TestRerunPolicy.forget(FailsOnce.class);
    }

    private static boolean passes(String method, Duration stall, Duration overload) {
        SummaryGeneratingListener summary = new SummaryGeneratingListener();
        LauncherFactory.create(LauncherConfig.builder()
                        .enableTestExecutionListenerAutoRegistration(false)
                        .build())
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .enableImplicitConfigurationParameters(false)
                                .selectors(selectMethod(FailsOnce.class, method))
                                .configurationParameter("junit.jupiter.extensions.autodetection.enabled", "true")
                                .build(),
                        new TestRerunPolicy(_ -> stall, _ -> overload, text -> {}),
                        summary);
        return summary.getSummary().getTotalFailureCount() == 0;
    }

    private static boolean rerunPasses(String method, Throwable failure, Duration stall) {
        return rerunPasses(method, failure, stall, Duration.ZERO);
    }

    private static boolean rerunPasses(String method, Throwable failure, Duration stall, Duration overload) {
        PLANTED.set(failure);
        assertThat(passes(method, stall, overload)).isFalse();
        return passes(method, stall, overload);
    }

    /** Returns what a wait with this limit throws. */
    private static Throwable ranOut(Duration limit) {
        return catchThrowable(
                () -> Await.inTime(System.nanoTime() - limit.plusHours(1).toNanos(), limit, "the wait"));
    }

    static List<Throwable> timeouts() {
        return List.of(
                new Await.OutOfTime("Timed out waiting for a condition.", null),
                new Await.OutOfTime("Timed out waiting for a future.", new TimeoutException()),
                new OutcomeUnknownException("The backend did not respond in time.", null),
                new OutcomeUnknownException("The API server did not respond. detail=The time ran out.", null),
                new BackendUnavailableException("The call did not end within the request timeout.", null),
                new IllegalStateException(new BackendUnavailableException("It failed.", new SocketTimeoutException())));
    }

    static List<Throwable> otherFailures() {
        Throwable threadDied = new Await.OutOfTime("Timed out waiting for a condition.", null);
        threadDied.addSuppressed(new AssertionError("Test threads failed.", new NullPointerException()));
        Throwable threadSawTwoHolders = new Await.OutOfTime("Timed out waiting for a condition.", null);
        threadSawTwoHolders.addSuppressed(
                new AssertionError("Test threads failed.", new AssertionError("Two clients hold the lock.")));
        return List.of(
                new AssertionError("Two clients hold the lock."),
                new BackendUnavailableException("It failed.", new NullPointerException()),
                new OutcomeUnknownException("It failed.", new IllegalArgumentException("The document is damaged.")),
                new BackendUnavailableException("It failed.", new ConnectException()),
                new Await.OutOfTime("Timed out waiting for a condition.", new NullPointerException()),
                new TimeoutException("hangs() timed out after 5 minutes"),
                threadDied,
                threadSawTwoHolders);
    }

    @ParameterizedTest
    @MethodSource("timeouts")
    void aTimeoutOnAStalledMachineIsRerun(Throwable failure) {
        assertThat(rerunPasses("plain", failure, STALLED)).isTrue();
    }

    @ParameterizedTest
    @MethodSource("timeouts")
    void aTimeoutWithoutAStallOrOverloadIsNotRerun(Throwable failure) {
        Duration less = STALLED.minusMillis(1);

        assertThat(rerunPasses("plain", failure, less, less)).isFalse();
    }

    @Test
    void aShortWaitOnAnOverloadedMachineIsRerun() {
        assertThat(rerunPasses("plain", ranOut(Duration.ofMillis(5_500)), Duration.ZERO, STALLED))
                .isTrue();
    }

    @Test
    void aWaitWithoutAStatedLimitIsNotRerunForOverload() {
        Throwable starved = new Await.OutOfTime("A client never got its turn.", null);

        assertThat(rerunPasses("plain", starved, Duration.ZERO, STALLED)).isFalse();
    }

    @Test
    void aLateResponseOnAnOverloadedMachineIsRerun() {
        Throwable late = new OutcomeUnknownException("The backend did not respond in time.", null);

        assertThat(rerunPasses("plain", late, Duration.ZERO, STALLED)).isTrue();
    }

    @Test
    void aLongWaitOnAnOverloadedMachineIsNotRerun() {
        assertThat(rerunPasses("plain", ranOut(Await.SOON), Duration.ZERO, STALLED))
                .isFalse();
    }

    @ParameterizedTest
    @MethodSource("otherFailures")
    void anotherFailureIsNotRerunEvenOnAStalledMachine(Throwable failure) {
        assertThat(rerunPasses("plain", failure, STALLED, STALLED)).isFalse();
    }

    @Test
    void aFailedDynamicTestIsNotRerun() {
        assertThat(rerunPasses("dynamic", new AssertionError(), STALLED)).isFalse();
    }
}
