package io.locker.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Hold;
import io.locker.api.Release;
import io.locker.server.OneAtATime;
import io.locker.server.remote.ContendingClients;
import io.locker.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.Timeout;

/** Tests three node processes under load: there is one holder at a time, tokens increase, and grants resume quickly. */
@OneAtATime
@Timeout(400)
@Tag("slow")
final class ThreeProcessesTest {
    private final ProcessCluster nodes = ProcessCluster.start(3);

    @AfterEach
    void end() {
        nodes.close();
    }

    private ContendingClients load() {
        return ContendingClients.start(4, nodes::open);
    }

    @Test
    void theClusterRecoversEachTimeItsLeaderIsKilled(TestReporter reporter) throws Exception {
        List<Duration> took = new ArrayList<>();
        try (ContendingClients turns = load()) {
            for (int round = 0; round < 2; round++) {
                turns.awaitMore(50);
                int leader = nodes.leader();
                nodes.node(leader).kill();
                took.add(turns.awaitMore(5));
                nodes.node(leader).restart();
            }
            turns.stopAndCheck();
            reporter.publishEntry("leader's death to the fifth hold after it", took + " " + turns);
        }
        ContendingClients.healedInTime(took);
    }

    @Test
    void theClusterRecoversEachTimeItsLeaderIsFrozen(TestReporter reporter) throws Exception {
        List<Duration> took = new ArrayList<>();
        try (ContendingClients turns = load()) {
            for (int round = 0; round < 2; round++) {
                turns.awaitMore(50);
                int leader = nodes.leader();
                nodes.node(leader).freeze();
                took.add(turns.awaitMore(50));
                nodes.node(leader).thaw();
                turns.awaitMore(100);
            }
            turns.stopAndCheck();
            reporter.publishEntry("leader frozen to the 50th hold after it", took + " " + turns);
        }
    }

    @Test
    void aHoldOutlivesAFrozenLeaderWhateverTheRequestTimeout() throws Exception {
        LockerOptions options = LockerOptions.defaults().withRequestTimeout(Duration.ofSeconds(30));
        int leader = nodes.leader();
        try (Locker locker = Locker.open(nodes.uri(), options);
                Hold hold = locker.lock("a").acquire()) {
            nodes.node(leader).freeze();

            Await.letPass(options.lease().multipliedBy(2));

            assertThat(hold.isValid()).isTrue();
        }
    }

    @Test
    void killingAllNodesAtOnceLosesNothingAcknowledged() throws Exception {
        LockerOptions patient = LockerOptions.defaults().withLease(Duration.ofMinutes(1));
        try (Locker locker = Locker.open(nodes.uri(), patient)) {
            Hold hold = locker.lock("a").acquire();
            List<Integer> all = List.of(0, 1, 2);
            all.forEach(node -> nodes.node(node).kill());
            all.forEach(node -> nodes.node(node).restart());
            nodes.leader();

            try (Locker other = nodes.open()) {
                assertThat(other.lock("a").tryAcquire()).isEmpty();
                assertThat(hold.isValid()).isTrue();
                assertThat(hold.release()).isEqualTo(Release.RELEASED);
                Hold next = other.lock("a").acquire();
                assertThat(next.token()).isGreaterThan(hold.token());
            }
        }
    }
}
