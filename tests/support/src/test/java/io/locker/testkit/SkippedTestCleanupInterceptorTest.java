package io.locker.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Runs suites for which there is no server. The build does not find them, as it takes no nested classes. */
final class SkippedTestCleanupInterceptorTest {

    static final class NoServer extends LogContract {
        @Override
        protected LogSubject newSubject() {
            return Assumptions.abort("There is no server.");
        }
    }

    static final class NeverMade {
        private @Nullable String made;

        @BeforeEach
        void make() {
            Assumptions.abort("There is no server.");
        }

        @AfterEach
        void tidyUp() {
            assertThat(Objects.requireNonNull(made)).isNotEmpty();
        }

        @Test
        void runs() {
            assertThat(made).isNotEmpty();
        }
    }

    static final class Forgotten {
        private @Nullable String made;

        @AfterEach
        void tidyUp() {
            assertThat(Objects.requireNonNull(made)).isNotEmpty();
        }

        @Test
        void runs() {
            assertThat(made).isNull();
        }
    }

    private static TestExecutionSummary run(Class<?> tests) {
        SummaryGeneratingListener summary = new SummaryGeneratingListener();
        LauncherFactory.create(LauncherConfig.builder()
                        .enableTestExecutionListenerAutoRegistration(false)
                        .build())
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .enableImplicitConfigurationParameters(false)
                                .selectors(selectClass(tests))
                                .configurationParameter("junit.jupiter.extensions.autodetection.enabled", "true")
                                .build(),
                        summary);
        return summary.getSummary();
    }

    @Test
    void aSuiteWithoutItsServerIsSkippedAndDoesNotFail() {
        TestExecutionSummary log = run(NoServer.class);

        assertThat(log.getTestsAbortedCount()).isPositive().isEqualTo(log.getTestsFoundCount());
        assertThat(log.getTestsFailedCount()).isZero();
    }

    @Test
    void aSkippedTestNeedsNoCleanUp() {
        assertThat(run(NeverMade.class).getTestsAbortedCount()).isOne();
    }

    @Test
    void aFailedCleanUpFailsATestThatRan() {
        assertThat(run(Forgotten.class).getTestsFailedCount()).isOne();
    }
}
