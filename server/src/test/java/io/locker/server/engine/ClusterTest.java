package io.locker.server.engine;

import static io.locker.server.engine.NodeTestClient.acquire;
import static io.locker.server.engine.NodeTestClient.token;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Hold;
import io.locker.api.Release;
import io.locker.server.remote.ContendingClients;
import io.locker.service.ServiceMessage;
import io.locker.statemachine.Command;
import io.locker.statemachine.Reply;
import io.locker.testkit.Await;
import io.locker.testkit.DetectsKnownFault;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class ClusterTest {
    private static final long LONG = 60_000;

    @TempDir
    Path root;

    private Nodes nodes;

    @BeforeEach
    void prepare() {
        nodes = new Nodes(root, 3, 4);
        for (int i = 0; i < 3; i++) {
            nodes.start(i);
        }
        nodes.awaitAllReady();
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    private NodeTestClient line() {
        return new NodeTestClient(nodes.get(nodes.leader()));
    }

    @Nested
    @Tag("ci")
    class Leading {
        @Test
        void aFollowerNamesTheLeaderToItsClients() {
            int leader = nodes.leader();
            ServerEngine follower = nodes.get(nodes.follower());
            Await.until(
                    "the follower knows the leader",
                    () -> follower.status().leader().isPresent());
            assertThatThrownBy(() -> new NodeTestClient(follower))
                    .isInstanceOfSatisfying(
                            NotServingException.class,
                            refusal -> assertThat(refusal.leader()).contains(nodes.address(leader)));
        }

        @Test
        void leadershipIsTransferredToTheNamedNode() {
            NodeTestClient line = line();
            line.open("s", LONG);
            long token = token(line.execute(acquire("s", 1, "a")));
            int next = nodes.follower();
            nodes.log(nodes.leader()).transferTo(nodes.address(next)).join();
            Await.until(
                    "the other node serves",
                    () -> nodes.serving().filter(node -> node == next).isPresent());
            Await.until("the line is ended", line::isEnded);
            NodeTestClient fresh = line();
            assertThat(token(fresh.resume("s").standings().get(0).reply())).isEqualTo(token);
        }

        @Test
        void aClosingLeaderTransfersLeadership(TestReporter reporter) {
            int leader = nodes.leader();
            long began = System.nanoTime();
            nodes.stop(leader);
            nodes.leader();
            Duration took = Await.inTime(began, Duration.ofSeconds(4), "from closing the leader to serving");
            reporter.publishEntry("closed to served", took.toString());
        }

        @Test
        @DetectsKnownFault("A11")
        void aLeaderWithoutAMajorityStepsDownAndEndsConnections() {
            int leader = nodes.leader();
            NodeTestClient line = line();
            line.open("s", LONG);
            for (int i = 0; i < 3; i++) {
                if (i != leader) {
                    nodes.kill(i);
                }
            }
            long id = line.begin(new Command.Heartbeat("s"));
            Await.until("the line is ended", line::isEnded);
            assertThat(line.answer(id).filter(ServiceMessage.CommandExecuted.class::isInstance))
                    .isEmpty();
            assertThat(nodes.get(leader).status().serves()).isFalse();
        }
    }

    @Nested
    class Sessions {
        @Test
        @DetectsKnownFault("A13")
        void leasesRestartAfterALeaderChange() {
            NodeTestClient line = line();
            long opened = System.nanoTime();
            line.open("s", 8_000);
            Await.letPass(Duration.ofSeconds(2));
            long killed = System.nanoTime();
            nodes.kill(nodes.leader());
            Await.inTime(opened, Duration.ofMillis(7_500), "from a session's beginning to the leader's death");
            ServerEngine next = nodes.get(nodes.leader());
            Await.until(
                    Duration.ofSeconds(11),
                    "the session has ended",
                    () -> next.ask(table -> table.sessions().isEmpty()));
            assertThat(Duration.ofNanos(System.nanoTime() - killed)).isGreaterThan(Duration.ofMillis(7_500));
        }
    }

    @Nested
    class Members {
        @Test
        @Tag("ci")
        void aNodeIsAddedWithASnapshotAndRemoved() {
            NodeTestClient line = line();
            line.open("s", LONG);
            for (int i = 1; i <= 300; i++) {
                line.execute(acquire("s", i, "lock-" + i));
            }
            int leader = nodes.leader();
            nodes.log(leader).snapshot().join();
            nodes.log(leader).snapshot().join();
            line.execute(acquire("s", 301, "behind"));
            nodes.start(3);
            nodes.log(leader).add(nodes.address(3)).join();
            Await.until(
                    "the new node has all",
                    () -> nodes.get(3).ask(table -> table.locks().size()) == 301);
            int other = nodes.follower() == 3 ? 0 : nodes.follower();
            nodes.log(leader).remove(nodes.address(other)).join();
            nodes.kill(other);
            assertThat(nodes.leader()).isEqualTo(leader);
            assertThat(nodes.log(leader).status().members()).hasSize(3).doesNotContain(nodes.address(other));
            assertThat(line.execute(acquire("s", 302, "after"))).isInstanceOf(Reply.Granted.class);
            nodes.log(leader).transferTo(nodes.address(3)).join();
            Await.until(
                    "the new node serves",
                    () -> nodes.serving().filter(node -> node == 3).isPresent());
            assertThat(line().resume("s").standings()).hasSize(302);
        }

        @Test
        @Tag("ci")
        void aLivingNodeIsNotRemovedWhileAnotherIsDown() {
            int leader = nodes.leader();
            int down = (leader + 1) % 3;
            nodes.kill(down);
            Await.until(
                    "the leader misses the node",
                    () -> !nodes.log(leader).respondingMembers().contains(nodes.address(down)));

            assertThatThrownBy(() -> nodes.log(leader)
                            .remove(nodes.address((leader + 2) % 3))
                            .join())
                    .hasMessageContaining("The other nodes would have no majority;")
                    .hasMessageContaining(nodes.address(down));

            nodes.log(nodes.leader()).remove(nodes.address(down)).join();
            assertThat(nodes.log(nodes.leader()).status().members()).hasSize(2);
        }
    }

    @Nested
    class Clocks {
        @Test
        @Tag("ci")
        void wallClockJumpsDuringLeaderChangesDoNoHarm() throws Exception {
            nodes.leader();
            try (ContendingClients turns = ContendingClients.start(
                            2, () -> Locker.using(new InProcessService(nodes::all), LockerOptions.defaults()));
                    Locker locker = Locker.using(
                            new InProcessService(nodes::all),
                            LockerOptions.defaults().withLease(Duration.ofSeconds(30)))) {
                Hold hold = locker.lock("held all the time").acquire();
                for (Duration ahead : List.of(Duration.ofDays(-400), Duration.ofDays(400), Duration.ofHours(-1))) {
                    nodes.setClocks(ahead);
                    turns.awaitMore(50);
                    nodes.log(nodes.leader()).handOver().join();
                    turns.awaitMore(50);
                }
                assertThat(hold.isValid()).isTrue();
                assertThat(hold.release()).isEqualTo(Release.RELEASED);
                turns.stopAndCheck();
            }
        }
    }

    @Nested
    class Failover {
        @Test
        @Tag("ci")
        void keepsOneHolderAtATimeAndTokensRising(TestReporter reporter) throws Exception {
            nodes.leader();
            try (ContendingClients turns = ContendingClients.start(
                    4, () -> Locker.using(new InProcessService(nodes::all), LockerOptions.defaults()))) {
                List<String> took = new ArrayList<>();
                for (int round = 0; round < 4; round++) {
                    turns.awaitMore(100);
                    int leader = nodes.leader();
                    nodes.kill(leader);
                    took.add(turns.awaitMore(5).toMillis() + " ms");
                    nodes.start(leader);
                }
                reporter.publishEntry("leader's death to the fifth hold after it", took + " " + turns);
                turns.stopAndCheck();
            }
        }
    }
}
