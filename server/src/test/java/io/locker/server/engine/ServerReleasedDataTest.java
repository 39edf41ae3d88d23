package io.locker.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.server.LockerServer;
import io.locker.server.NodeAddress;
import io.locker.server.ServerConfig;
import io.locker.server.TestNodes;
import io.locker.server.raft.RaftReplicatedLog;
import io.locker.statemachine.LockTable;
import io.locker.testkit.Await;
import io.locker.testsupport.compatibility.ReleasedData;
import io.locker.testsupport.compatibility.ReleasesWith;
import io.locker.testsupport.server.TestServers;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/** Reads the back-up of each release, and the data directory of its killed node: a snapshot and later entries. */
@Tag("ci")
class ServerReleasedDataTest {

    @ParameterizedTest
    @ReleasesWith("locks.backup")
    void aBackupIsRead(String release) throws IOException {
        ReleasedData data = ReleasedData.named(release);

        data.assertMatches(table(Backup.read(data.directory().resolve("locks.backup"))));
    }

    @ParameterizedTest
    @ReleasesWith("data.zip")
    void aSnapshotAndTheLaterEntriesAreRead(String release, @TempDir Path directory) throws IOException {
        ReleasedData data = ReleasedData.named(release);
        Path node = data.extractTo(directory);

        data.assertMatches(table(NodeDataSalvage.read(
                machine -> RaftReplicatedLog.read(node, node.resolveSibling("restored"), machine))));
    }

    @ParameterizedTest
    @ReleasesWith("locks.backup")
    void aRestoredNodeKeepsTheHoldsAndRaisesTokens(String release, @TempDir Path directory) throws Exception {
        ReleasedData data = ReleasedData.named(release);
        NodeAddress self =
                new NodeAddress("127.0.0.1", TestServers.freePort(), TestServers.freePort(), TestServers.freePort());
        ServerConfig.Cluster cluster = new ServerConfig.Cluster(List.of(self), true, Duration.ofMillis(500), "second");
        ServerConfig config =
                new ServerConfig(directory.resolve("new"), self, self.host(), cluster, ServerLimits.defaults());

        LockerServer.restore(data.extractTo(directory.resolve("old")), config);

        try (LockerServer server = TestNodes.start(config)) {
            Await.get(server.ready());
            try (Locker locker = Locker.open("locker://" + self.grpc());
                    Hold hold = locker.lock("new").acquire()) {
                assertThat(hold.token().value()).isGreaterThan(data.greatestToken());
                assertThat(locker.lock("orders/42").tryAcquire()).isEmpty();
            }
        }
    }

    @ParameterizedTest
    @ReleasesWith("cluster-ids/founder")
    void aFounderDerivesTheIdOfItsClusterFromItsDirectory(String release, @TempDir Path directory) throws Exception {
        assertKeepsClusterId(ReleasedData.named(release + "/cluster-ids/founder"), 17432, "", directory);
    }

    @ParameterizedTest
    @ReleasesWith("cluster-ids/restored")
    void aRestoredNodeHasStoredTheIdOfItsCluster(String release, @TempDir Path directory) throws Exception {
        assertKeepsClusterId(ReleasedData.named(release + "/cluster-ids/restored"), 17442, "second", directory);
    }

    private static void assertKeepsClusterId(ReleasedData data, int peerPort, String name, Path directory)
            throws Exception {
        // The peer port is a part of the node's name.
        NodeAddress self = new NodeAddress("127.0.0.1", peerPort, TestServers.freePort(), TestServers.freePort());
        ServerConfig.Cluster cluster = new ServerConfig.Cluster(List.of(self), true, Duration.ofMillis(500), name);
        ServerConfig config = new ServerConfig(directory, self, self.host(), cluster, ServerLimits.defaults());
        markAsOriginal(data.extractTo(directory));

        try (LockerServer server = TestNodes.start(config)) {
            Await.get(server.ready());

            assertThat(server.log().clusterId().id())
                    .isEqualTo(
                            Files.readString(data.directory().resolve("id.txt")).strip());
        }
    }

    /** A node refuses a copy, which it recognizes by the inode and the creation time in its identity file. */
    private static void markAsOriginal(Path node) throws IOException {
        Path identity = node.resolve("identity");
        String own = Files.getAttribute(identity, "unix:ino") + " -\n";
        Files.writeString(identity, Files.readString(identity).replaceFirst("\\S+ \\S+\n$", own));
    }

    private static LockTable table(Backup.InitialLogState state) throws IOException {
        ByteArrayOutputStream image = new ByteArrayOutputStream();
        state.image().writeTo(image);
        ReplicatedLockTable table = new ReplicatedLockTable();
        table.load(new ByteArrayInputStream(image.toByteArray()));
        return table.table();
    }
}
