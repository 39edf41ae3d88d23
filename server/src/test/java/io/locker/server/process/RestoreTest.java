package io.locker.server.process;

import static io.locker.api.AcquireOptions.within;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.Release;
import io.locker.remote.ClusterAdminClient;
import io.locker.remote.ClusterAdminClient.View;
import io.locker.server.LockerServer;
import io.locker.server.NodeAddress;
import io.locker.server.OneAtATime;
import io.locker.server.ServerConfig;
import io.locker.server.command.ServerMain;
import io.locker.server.engine.ServerLimits;
import io.locker.server.remote.ContendingClients;
import io.locker.testkit.Await;
import io.locker.testkit.ChildJvm;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.LockerNodeLaunchConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests restoring a cluster from a back-up after all its nodes were lost, with real processes. */
@OneAtATime
@Timeout(400)
@Tag("ci")
final class RestoreTest {
    /** The lease outlasts the test, however long the nodes take to start. */
    private static final LockerOptions PATIENT = LockerOptions.defaults().withLease(Duration.ofMinutes(7));

    private static final Duration SHORT = Duration.ofSeconds(2);

    @TempDir
    private Path folder;

    private Path file() {
        return folder.resolve("locks.backup");
    }

    private void backUp(ProcessCluster nodes) throws IOException {
        try (ClusterAdminClient cluster = nodes.client()) {
            cluster.backup(file());
        }
    }

    /** Runs the restore command, and returns its output and exit code. */
    private static TestProcess.Result restore(Path file, NodeAddress self, List<NodeAddress> nodes, Path data)
            throws IOException, InterruptedException {
        List<String> command = ChildJvm.command();
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), ServerMain.class.getName()));
        command.addAll(List.of("restore", file.toString(), "--cluster", "second", "--data", data.toString()));
        command.addAll(List.of("--host", self.host(), "--peer-port", Integer.toString(self.peerPort())));
        command.addAll(List.of("--grpc-port", Integer.toString(self.grpcPort())));
        command.addAll(List.of("--http-port", Integer.toString(self.httpPort())));
        command.add("--nodes=" + nodes.stream().map(NodeAddress::toString).collect(Collectors.joining(",")));
        return TestProcess.command(command).run();
    }

    private Path data(int node) {
        return folder.resolve("restored-" + node);
    }

    private ServerConfig config(NodeAddress self, List<NodeAddress> nodes, int node) {
        ServerConfig.Cluster cluster = new ServerConfig.Cluster(nodes, true, Duration.ofSeconds(1), "second");
        return new ServerConfig(data(node), self, self.host(), cluster, ServerLimits.defaults());
    }

    private ProcessCluster restored(List<NodeAddress> addresses) throws Exception {
        List<LockerNodeLaunchConfig> kinds = new ArrayList<>();
        for (NodeAddress self : addresses) {
            int node = kinds.size();
            LockerServer.restore(file(), config(self, addresses, node));
            kinds.add(ProcessCluster.member(self, addresses).with("--data=" + data(node)));
        }
        return ProcessCluster.start(kinds);
    }

    /** Closes a client now, while the server is still running and can be notified. */
    private static void closeNow(Locker locker) {
        locker.close();
    }

    private static FencingToken token(Locker locker, String lock) throws InterruptedException {
        try (Hold hold = locker.lock(lock).acquire()) {
            return hold.token();
        }
    }

    @Test
    void aLostClusterRestartsFromTheStateOfItsBackUp() throws Exception {
        FencingToken last;
        try (ProcessCluster nodes = ProcessCluster.start(3);
                Locker lives = Locker.open(nodes.uri(), PATIENT)) {
            Hold kept = lives.lock("kept").acquire();
            Hold givenBack = lives.lock("given back").acquire();
            Locker gone = Locker.open(nodes.uri(), PATIENT.withLease(SHORT));
            gone.lock("of one who is gone").acquire();
            try (ContendingClients turns = ContendingClients.start(2, nodes::open)) {
                turns.awaitMore(50);
                backUp(nodes);
                turns.awaitMore(50);
                turns.stopAndCheck();
            }
            gone.close();
            givenBack.release();
            Hold later = lives.lock("later").acquire();
            last = token(lives, "last");
            List.of(0, 1, 2).forEach(node -> nodes.node(node).kill());

            try (ProcessCluster again = restored(nodes.addresses());
                    Locker other = again.open()) {
                assertThat(token(other, "new")).isGreaterThan(last);
                assertThat(other.lock("kept").tryAcquire()).isEmpty();
                Await.until("who held what the back-up does not know is told", () -> !later.isValid());
                try (Hold hold = other.lock("given back").acquire(within(Await.SOON))) {
                    assertThat(hold.token()).isGreaterThan(last);
                }
                try (Hold hold = other.lock("of one who is gone").acquire(within(Await.SOON))) {
                    assertThat(hold.token()).isGreaterThan(last);
                }
                assertThat(kept.isValid()).isTrue();
                assertThat(kept.release()).isEqualTo(Release.RELEASED);
                assertThat(token(other, "kept")).isGreaterThan(last);
                closeNow(lives);
            }
        }
    }

    @Test
    @Tag("slow")
    void oneNodeIsRestoredAndOthersJoinIt() throws Exception {
        try (ProcessCluster first = ProcessCluster.start(1);
                Locker locker = Locker.open(first.uri(), PATIENT)) {
            locker.lock("held").acquire();
            backUp(first);
            FencingToken last = token(locker, "last");
            first.node(0).kill();
            NodeAddress self = first.address(0);
            List<NodeAddress> all = List.of(self, ProcessCluster.neighbour(self, 1), ProcessCluster.neighbour(self, 2));
            theRefusals(self);
            TestProcess.Result ended = restore(file(), self, List.of(self), data(0));
            assertThat(ended.output()).isEqualTo("restored " + self + " data=" + data(0) + " cluster=second\n");
            assertThat(ended.exitCode()).isZero();

            try (ProcessCluster again = ProcessCluster.start(
                    List.of(ProcessCluster.member(self, all).with("--data=" + data(0))))) {
                for (int node = 1; node < all.size(); node++) {
                    again.add(ProcessCluster.member(all.get(node), all)
                            .with("--data=" + data(node), "--join", "--cluster=second"));
                    try (ClusterAdminClient cluster = again.client()) {
                        cluster.add(all.get(node).peer());
                    }
                }
                Await.until("all have what there is", () -> {
                    try (ClusterAdminClient cluster = again.client()) {
                        return cluster.status().stream()
                                .allMatch(node -> node.view()
                                        .map(View::table)
                                        .filter(table -> table.locks() == 1)
                                        .isPresent());
                    }
                });
                try (Locker other = again.open()) {
                    again.node(again.leader()).kill();
                    assertThat(token(other, "new")).isGreaterThan(last);
                    assertThat(other.lock("held").tryAcquire()).isEmpty();
                }
                closeNow(locker);
            }
        }
    }

    /** Checks that a failed restore is reported in one sentence, and changes nothing. */
    private void theRefusals(NodeAddress self) throws Exception {
        Path taken = Files.createDirectories(folder.resolve("taken"));
        Files.writeString(taken.resolve("something"), "");
        Path damaged = Files.writeString(
                folder.resolve("damaged"), Files.readString(file()).replace("exclusive", "shared"));

        refused("The data directory is not empty.", file(), self, taken);
        refused("The back-up is incomplete or damaged, or the file is not a back-up.", damaged, self, data(0));
        assertThat(data(0)).doesNotExist();
    }

    private static void refused(String sentence, Path file, NodeAddress self, Path data) throws Exception {
        TestProcess.Result ended = restore(file, self, List.of(self), data);
        assertThat(ended.output()).startsWith("locker server: " + sentence);
        assertThat(ended.output().lines()).hasSize(1);
        assertThat(ended.exitCode()).isEqualTo(69);
    }
}
