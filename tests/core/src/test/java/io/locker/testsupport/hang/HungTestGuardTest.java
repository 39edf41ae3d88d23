package io.locker.testsupport.hang;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.locker.testkit.TestProcess;
import java.util.List;
import java.util.concurrent.Phaser;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

@Tag("ci")
final class HungTestGuardTest {

    /** Deadlocks on two monitors, so that it ignores interrupts. The build does not run nested classes. */
    static final class Deadlocked {
        private final Phaser bothHoldOne = new Phaser(2);

        public static void main(String[] arguments) {
            LauncherFactory.create()
                    .execute(LauncherDiscoveryRequestBuilder.request()
                            .enableImplicitConfigurationParameters(false)
                            .selectors(selectClass(Deadlocked.class))
                            .build());
        }

        @Test
        @Timeout(1)
        void crossesTwoMonitors() {
            Object left = new Object();
            Object right = new Object();
            new Thread(() -> enterBoth(right, left), "rival").start();
            enterBoth(left, right);
        }

        private void enterBoth(Object first, Object second) {
            synchronized (first) {
                bothHoldOne.arriveAndAwaitAdvance();
                synchronized (second) {
                    bothHoldOne.forceTermination();
                }
            }
        }
    }

    @Test
    void aDeadlockedTestEndsTheJvmWithItsStacks() {
        TestProcess.Result result = TestProcess.java(
                        List.of("-D" + HungTestGuard.LIMIT_PROPERTY + "=5"), Deadlocked.class)
                .run();

        assertThat(result.exitCode()).as(result.output()).isEqualTo(HungTestGuard.EXIT_CODE);
        assertThat(result.output())
                .contains("[method:crossesTwoMonitors()]", "owned by \"rival\"", "Deadlocked.enterBoth(");
    }
}
