package io.locker.testsupport.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Runs sample tests, one at a time. The build does not find them, because it takes no nested classes. */
@Isolated
@Tag("ci")
final class ParallelTestThrottleTest {
    private static volatile int runningBefore;

    private static int admitted() {
        return ParallelTestThrottle.running() - runningBefore;
    }

    static final class StartsInAField {
        private final int admittedInField = admitted();

        @Nested
        class Inner {
            @RepeatedTest(2)
            void isCountedOnce() {
                assertThat(admittedInField).isOne();
                assertThat(admitted()).isOne();
            }
        }
    }

    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    static final class SharesItsInstance {
        @RepeatedTest(2)
        void isCountedOnce() {
            assertThat(admitted()).isOne();
        }
    }

    static final class LacksItsServer {
        private final String server = abort("No server is installed.");

        @RepeatedTest(2)
        void neverRuns() {
            assertThat(server).isEmpty();
        }
    }

    private static TestExecutionSummary run(Class<?> tests) {
        runningBefore = ParallelTestThrottle.running();
        LauncherDiscoveryRequest request = LauncherDiscoveryRequestBuilder.request()
                .enableImplicitConfigurationParameters(false)
                .selectors(selectClass(tests))
                .configurationParameter("junit.jupiter.extensions.autodetection.enabled", "true")
                .configurationParameter("junit.jupiter.execution.parallel.enabled", "true")
                .build();
        SummaryGeneratingListener summary = new SummaryGeneratingListener();
        LauncherFactory.create().execute(request, summary);
        return summary.getSummary();
    }

    @Test
    void aTestIsAdmittedBeforeItsFieldsAreInitialized() {
        assertThat(run(StartsInAField.class).getTestsSucceededCount()).isEqualTo(2);
        assertThat(admitted()).isZero();
    }

    @Test
    void testsThatShareAnInstanceAreAdmittedOneByOne() {
        assertThat(run(SharesItsInstance.class).getTestsSucceededCount()).isEqualTo(2);
        assertThat(admitted()).isZero();
    }

    @Test
    void aTestThatIsSkippedInItsConstructorLeavesRoomForOthers() {
        assertThat(run(LacksItsServer.class).getTestsAbortedCount()).isEqualTo(2);
        assertThat(admitted()).isZero();
    }
}
