package io.locker.server.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.locker.internal.store.FileSystemKind;
import io.locker.remote.ClusterAdminClient;
import io.locker.remote.RemoteBackendProvider;
import io.locker.spi.Check;
import io.locker.spi.Checkup.Status;
import io.locker.spi.Question;
import io.locker.testkit.Await;
import io.locker.testkit.Examination;
import io.locker.testsupport.health.HealthContract;
import io.locker.testsupport.health.Plants;
import io.locker.testsupport.health.SmallDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code locker doctor} finds on lock servers. */
@Tag("ci")
final class RemoteExaminerTest extends HealthContract {
    private Examination examine(TestCluster cluster, int node) {
        return examine("locker://" + cluster.address(node).grpc());
    }

    @Test
    @Plants(Question.MEMBER_LOSS)
    void aMemberThatIsDownIsFoundFromAnyNode(@TempDir Path root) {
        try (TestCluster cluster = TestCluster.start(root, 3)) {
            int asked = (cluster.leader() + 1) % 3;
            int other = (asked + 1) % 3;
            Await.until(Await.EVENTUALLY, "all members are sound and the leader reports its version", () -> {
                Examination examination = examine(cluster, asked);
                return !examination.checks(Status.FINDING).contains(Check.REPLICATION)
                        && examination.results().stream()
                                .anyMatch(result -> result.detail().endsWith("members=3 failuresTolerated=1"))
                        && examination.results().stream()
                                .anyMatch(result -> result.detail().matches(".* version=.+"));
            });

            assertThat(awaitAnswer(cluster.uri(), Question.MEMBER_LOSS, Status.SOUND))
                    .contains("3 of 3 voters answered, and the address names all");
            String oneNodeTwice = "locker://" + cluster.address(asked).grpc() + ","
                    + cluster.address(asked).http();
            Await.until(
                    "one node is not enough",
                    () -> awaitAnswer(oneNodeTwice, Question.MEMBER_LOSS, Status.NOT_CHECKED)
                            .contains("list all"));

            cluster.stop(other);

            String down = cluster.address(other).peer() + " unreachable";
            Await.until(
                    Await.EVENTUALLY,
                    "the stopped member is found",
                    () -> examine(cluster, asked).findings().stream()
                            .anyMatch(finding -> finding.startsWith("REPLICATION PROGRESS") && finding.contains(down)));
        }
    }

    @Test
    @Plants(Question.RESTART)
    void aDataDirectoryThatIsGoneOrReplacedIsFound(@TempDir Path root) throws IOException {
        assumeTrue(kindOf(root) == FileSystemKind.LOCAL, "The temporary directory is not on a local disk.");
        Path data = root.resolve("node-0");
        try (TestCluster cluster = TestCluster.start(root, 1);
                ClusterAdminClient admin = ClusterAdminClient.open(cluster.uri(), Await.SOON)) {
            Await.until("the node is healthy", () -> admin.health().isHealthy());
            assertThat(awaitAnswer(cluster.uri(), Question.RESTART, Status.SOUND))
                    .contains("fileSystem=");

            Files.move(data, root.resolve("aside"));
            awaitDataFault(cluster, "is gone");
            assertThat(examine(cluster, 0).checks(Status.SOUND)).doesNotContain(Check.DURABILITY);
            assertThat(admin.health().serves()).isTrue();
            assertThat(admin.health().isHealthy()).isFalse();
            admin.backup(root.resolve("backup"));
            assertThat(root.resolve("backup")).isNotEmptyFile();

            Files.createFile(Files.createDirectories(data).resolve("lock"));
            awaitDataFault(cluster, "was replaced");

            Files.move(data, root.resolve("replacement"));
            Files.move(root.resolve("aside"), data);
            Await.until("the node is healthy again", () -> admin.health().isHealthy());
        }
    }

    private static FileSystemKind kindOf(Path directory) throws IOException {
        return FileSystemKind.of(Files.getFileStore(directory).type());
    }

    private void awaitDataFault(TestCluster cluster, String words) {
        Await.until(
                "the finding says that the directory " + words,
                () -> examine(cluster, 0).findings().stream()
                        .anyMatch(finding -> finding.startsWith("DURABILITY DURABLE") && finding.contains(words)));
    }

    @Test
    void twoServersInOneAddressAreFound(@TempDir Path root) throws IOException {
        assumeTrue(kindOf(root) != FileSystemKind.IN_MEMORY, "The temporary directory is a finding itself.");
        try (TestCluster first = TestCluster.start(root.resolve("first"), 1);
                TestCluster second = TestCluster.start(root.resolve("second"), 1)) {
            String both = first.uri() + "," + second.address(0).grpc();
            String sameTwice = first.uri() + "," + first.address(0).http();

            assertThat(Examination.of(new RemoteBackendProvider(), both).findings())
                    .singleElement()
                    .asString()
                    .startsWith("EXCLUSION LINEARIZABLE");
            assertThat(Examination.of(new RemoteBackendProvider(), sameTwice).findings())
                    .isEmpty();
        }
    }

    @Test
    @Plants(Question.SPACE)
    void aDiskThatIsNearlyFullIsFoundAndMakesTheNodeUnhealthy(@TempDir Path root) throws IOException {
        try (SmallDisk disk = new SmallDisk(root, 24);
                TestCluster cluster = TestCluster.start(root, 1);
                ClusterAdminClient admin = ClusterAdminClient.open(cluster.uri(), Await.SOON)) {
            assertThat(awaitAnswer(cluster.uri(), Question.SPACE, Status.SOUND)).contains("freeBytes=");
            assertThat(awaitAnswer(cluster.uri(), Question.RESTART, Status.FINDING))
                    .contains("fileSystem=tmpfs");
            Await.until("the node is healthy", () -> admin.health().isHealthy());

            disk.fill();

            assertThat(awaitAnswer(cluster.uri(), Question.SPACE, Status.FINDING))
                    .contains("nearly full");
            assertThat(admin.health().serves()).isTrue();
            assertThat(admin.health().isHealthy()).isFalse();
        }
    }
}
