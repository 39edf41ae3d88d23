package io.locker.server.engine;

import static io.locker.server.engine.NodeTestClient.acquire;
import static io.locker.server.engine.NodeTestClient.token;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.LockName;
import io.locker.server.log.LogException;
import io.locker.server.log.LogStatus;
import io.locker.service.ServiceMessage;
import io.locker.statemachine.Command;
import io.locker.statemachine.Reply;
import io.locker.testkit.Await;
import io.locker.testkit.DetectsKnownFault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a node that restarts without its data, or with outdated data. */
@Timeout(120)
@Tag("ci")
final class LostDiskTest {
    private static final long LONG = 60_000;
    private static final int LOST = 1;

    @TempDir
    Path root;

    private Nodes nodes;

    @BeforeEach
    void prepare() {
        nodes = new Nodes(root, 3, 4);
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    private void start(int... some) {
        for (int node : some) {
            nodes.start(node);
        }
    }

    private void startCluster() {
        start(0, 1, 2);
        nodes.awaitAllReady();
    }

    private NodeTestClient line() {
        return new NodeTestClient(nodes.get(nodes.leader()));
    }

    /** Acquires a lock, repeating the request with the same number if the leader changes before the response. */
    private long grant(String session, String lock) {
        AtomicLong token = new AtomicLong();
        Await.until("the lock is granted", () -> {
            token.set(grantByOneNode(session, lock));
            return token.get() != 0;
        });
        return token.get();
    }

    /** Returns the token; 0 if the outcome of the command is unknown. */
    private long grantByOneNode(String session, String lock) {
        try (NodeTestClient line = line()) {
            long opened = line.begin(new Command.OpenSession(session, "tests", LONG * 1_000));
            if (!(line.await(opened) instanceof ServiceMessage.CommandExecuted)) {
                return 0;
            }
            return line.await(line.begin(acquire(session, 1, lock))) instanceof ServiceMessage.CommandExecuted executed
                    ? token(executed.reply())
                    : 0;
        } catch (IllegalStateException | NotServingException e) {
            return 0; // the node ended or refused the connection
        }
    }

    private LogStatus log(int node) {
        return nodes.get(node).status().log();
    }

    /** A leader refuses a transfer while the members change, even one to itself. */
    private boolean membersAreSettled() {
        int leader = nodes.leader();
        return !nodes.log(leader).transferTo(nodes.address(leader)).isCompletedExceptionally();
    }

    static void delete(Path directory) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path each : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(each);
            }
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> all = Files.walk(from)) {
            for (Path each : all.toList()) {
                Files.copy(each, to.resolve(from.relativize(each)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    /** Grants a lock while the last node is down, so that it has the first entries but misses this grant. */
    private long grantWithoutTheLastNode() {
        startCluster();
        grant("s", "before");
        nodes.kill(2);
        return grant("t", "a");
    }

    @Test
    @DetectsKnownFault("A17")
    void aNodeThatLostItsDiskDoesNotVoteForOneThatMissesAGrant() throws IOException {
        long token = grantWithoutTheLastNode();
        nodes.kill(0);
        nodes.kill(LOST);
        delete(nodes.directory(LOST));
        start(LOST, 2);

        Await.until(
                "the empty node says for what it waits",
                () -> log(LOST)
                        .waitsFor()
                        .filter(reason -> reason.startsWith("The data directory is empty, but other nodes have data"))
                        .isPresent());
        Await.always(
                Duration.ofSeconds(6), "nobody serves", () -> nodes.serving().isEmpty());

        start(0);
        try (NodeTestClient line = line()) {
            line.open("u", LONG);
            assertThat(line.execute(acquire("u", 1, "a"))).isInstanceOf(Reply.Queued.class);
            assertThat(token(line.execute(acquire("u", 2, "b")))).isGreaterThan(token);
        }
    }

    @Test
    void aNodeThatLostItsDiskRejoinsAutomaticallyAsAVoter() throws IOException {
        startCluster();
        long token = grant("s", "a");
        nodes.kill(LOST);
        delete(nodes.directory(LOST));
        start(LOST);

        Await.until(
                "it takes part",
                () -> log(LOST).waitsFor().isEmpty() && log(LOST).leader().isPresent());
        Await.until(
                "it has what there is",
                () -> nodes.get(LOST).ask(table -> table.lock(new LockName("a")).isPresent()));
        Await.until("the change of members is committed", this::membersAreSettled);
        assertThat(log(nodes.leader()).members())
                .containsExactlyInAnyOrder(nodes.address(0), nodes.address(1), nodes.address(2));
        int other = nodes.leader() == 0 ? 2 : 0;
        nodes.kill(other);
        assertThat(grant("t", "b")).isGreaterThan(token);
        nodes.log(nodes.leader()).transferTo(nodes.address(LOST)).join();
        Await.until(
                "it leads", () -> nodes.serving().filter(node -> node == LOST).isPresent());

        nodes.kill(LOST);
        start(LOST, other);
        assertThat(grant("u", "c")).isGreaterThan(token);
    }

    private void replaceDisk(int node) throws IOException {
        nodes.kill(node);
        nodes.loseDisk(node);
        start(node);
    }

    private void awaitLock(int node, String lock) {
        Await.until(
                "the node has the lock",
                () -> nodes.get(node)
                        .ask(table -> table.lock(new LockName(lock)).isPresent()));
    }

    @ParameterizedTest(name = "losesDisk={0}")
    @ValueSource(booleans = {true, false})
    void aNodeIsReadyOnlyOnceTheClusterCanSpareAnother(boolean losesDisk) throws IOException {
        startCluster();
        int follower = nodes.follower();
        nodes.kill(follower);
        long token = grant("s", "a");
        if (losesDisk) {
            nodes.loseDisk(follower);
        }
        CompletableFuture<Void> resumed = new CompletableFuture<>();
        try {
            ServerEngine slow = nodes.startWithStalledDisk(follower, resumed);
            Await.until(
                    "the node hears the leader", () -> log(follower).leader().isPresent());
            Await.always(
                    Duration.ofMillis(500),
                    "the node is not ready",
                    () -> !slow.status().isReady());
        } finally {
            resumed.complete(null);
        }

        nodes.awaitAllReady();
        assertThat(log(follower).waitsFor()).isEmpty();
        replaceDisk(nodes.leader());

        assertThat(grant("t", "b")).isGreaterThan(token);
    }

    @Test
    void aNodeRejoinsALeaderThatItsSettingsDoNotName() throws IOException {
        startCluster();
        start(3);
        nodes.log(nodes.leader()).add(nodes.address(3)).join();
        nodes.awaitAllReady();
        nodes.log(nodes.leader()).transferTo(nodes.address(3)).join();
        Await.until("the added node leads", () -> nodes.serving().equals(Optional.of(3)));

        replaceDisk(LOST);

        assertThat(nodes.leader()).isEqualTo(3);
        nodes.awaitAllReady();
    }

    @ParameterizedTest(name = "hasLaterEntries={0}")
    @ValueSource(booleans = {true, false})
    void aLeaderReplacesADamagedSnapshotBeforeItSendsIt(boolean hasLaterEntries) throws IOException {
        startCluster();
        int leader = nodes.leader();
        for (String lock : List.of("first", "second")) { // the log is cut at the last snapshot but one
            grant(lock, lock);
            nodes.log(leader).snapshot().join();
        }
        try (Stream<Path> snapshots = Files.list(nodes.directory(leader).resolve("snapshot"))) {
            Path file = snapshots.findFirst().orElseThrow().resolve("table");
            Files.writeString(file, Files.readString(file).replace("first", "frost"));
        }
        if (hasLaterEntries) {
            grant("third", "third");
        }
        int follower = nodes.follower();

        replaceDisk(follower);

        awaitLock(follower, "first");
        nodes.kill(leader);
        start(leader);
        nodes.awaitAllReady();
    }

    @Test
    void aNewClusterBeginsWhenTheLastOfItsNodesHasStarted() {
        start(0, 1);
        Await.until(
                "what is missing is said",
                () -> log(0).waitsFor()
                        .filter(reason -> reason.equals("The data directory is empty, and other nodes that may have"
                                + " data are not responding. missing=" + nodes.address(2)))
                        .isPresent());
        nodes.kill(1);
        start(1, 2);

        assertThat(grant("s", "a")).isPositive();
    }

    @Test
    void aCopyOfADataDirectoryIsDetected() throws IOException {
        startCluster();
        grant("s", "a");
        nodes.kill(LOST);
        Path aside = root.resolve("aside");
        copy(nodes.directory(LOST), aside);
        delete(nodes.directory(LOST));
        copy(aside, nodes.directory(LOST));

        assertThatThrownBy(() -> nodes.start(LOST))
                .isInstanceOf(LogException.class)
                .hasMessageStartingWith("The data directory is a copy");
    }

    @Test
    void anIncompleteDirectoryIsRefused() throws IOException {
        startCluster();
        grant("s", "a");
        for (String part : List.of("log", "vote")) {
            nodes.kill(LOST);
            Path aside = root.resolve("aside");
            Files.move(nodes.directory(LOST).resolve(part), aside);
            assertThatThrownBy(() -> nodes.start(LOST))
                    .isInstanceOf(LogException.class)
                    .hasMessageStartingWith("The data directory is incomplete.");
            Files.move(aside, nodes.directory(LOST).resolve(part));
            start(LOST);
        }
    }

    @Test
    void aDirectoryOfAnEarlierVersionIsAccepted() throws IOException {
        startCluster();
        long token = grant("s", "a");
        for (int node = 0; node < 3; node++) {
            nodes.kill(node);
            Files.delete(nodes.directory(node).resolve("identity"));
        }
        start(0, 1);

        assertThat(grant("t", "b")).isGreaterThan(token);
        assertThat(nodes.directory(0).resolve("identity")).exists();
    }
}
