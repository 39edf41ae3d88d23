package io.locker.rabbitmq;

import static io.locker.api.AcquireOptions.within;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.OutcomeUnknownException;
import io.locker.api.Release;
import io.locker.spi.LogBackend;
import io.locker.testkit.Await;
import io.locker.testkit.RecordingLogFollower;
import io.locker.testsupport.server.RabbitLaunchConfig;
import io.locker.testsupport.server.RabbitTestCluster;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.Timeout;

/** A stream with replicas on three nodes, one of which is lost. */
@Tag("slow")
final class RabbitClusterTest {
    private static final Duration LEASE = Duration.ofMinutes(2);

    private RabbitTestCluster cluster;

    @BeforeEach
    void startNodes() {
        cluster = new RabbitTestCluster(RabbitLaunchConfig.PLAIN);
    }

    @AfterEach
    void endNodes() {
        cluster.close();
    }

    @Test
    @Timeout(300)
    void grantsSurviveTheLossOfTheLeader(TestReporter reporter) throws Exception {
        try (Locker alice = Locker.open(cluster.from(0));
                Locker bob = Locker.open(cluster.from(1));
                LogBackend log = RabbitTestStream.open(cluster.from(2), Duration.ofSeconds(10))) {
            // A stream's leader is on the node that created it, which is the first.
            Hold hold = alice.lock("orders/42").acquire(within(Await.SOON).lease(LEASE));
            RecordingLogFollower before = new RecordingLogFollower();
            log.follow(1, before);
            long last = log.append("locker-log 1 looks 1");
            Await.until("all is read", () -> before.entries().stream().anyMatch(entry -> entry.index() == last));
            long killed = System.nanoTime();

            cluster.first().kill();

            Await.until(Duration.ofMinutes(1), "the stream takes entries again", () -> works(log));
            long again = System.nanoTime() - killed;
            reporter.publishEntry(Map.of("withoutLeaderMillis", Long.toString(again / 1_000_000)));
            RecordingLogFollower after = new RecordingLogFollower();
            log.follow(1, after);
            after.await(before.entries().size());
            assertThat(after.entries().subList(0, before.entries().size())).isEqualTo(before.entries());
            Await.until("alice is back", () -> canInspect(alice));
            assertThat(hold.isValid()).isTrue();
            assertThat(hold.release()).isEqualTo(Release.RELEASED);
            try (Hold next = bob.lock("orders/42").acquire(within(Await.SOON))) {
                assertThat(next.token()).isGreaterThan(hold.token());
            }
        }
    }

    private static boolean works(LogBackend log) {
        try {
            return log.append("locker-log 1 looks 2") > 0;
        } catch (BackendUnavailableException | OutcomeUnknownException e) {
            return false;
        }
    }

    private static boolean canInspect(Locker locker) {
        try {
            return !locker.lock("orders/42").inspect().isFree();
        } catch (BackendUnavailableException | OutcomeUnknownException e) {
            return false;
        }
    }
}
