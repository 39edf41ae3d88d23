package io.locker.server.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.server.log.LogException;
import io.locker.server.raft.RaftReplicatedLog;
import io.locker.server.raft.TestLogs;
import io.locker.server.raft.node.RaftSettings;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import io.locker.testsupport.server.TestServers;
import io.locker.wire.FileChecksumTrailer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests valid and invalid back-up files. */
@Timeout(180)
@Tag("ci")
final class BackupTest {
    @TempDir
    private Path root;

    private Nodes nodes;
    private Path file;
    private String text;
    private long grants;

    @BeforeEach
    void backUp() throws Exception {
        nodes = Nodes.started(root, 1);
        ServerEngine server = nodes.get(nodes.leader());
        Backup backup = server.backup().get(10, TimeUnit.SECONDS);
        grants = server.status().table().grants();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        backup.writeTo(bytes);
        text = bytes.toString(StandardCharsets.UTF_8);
        file = Files.write(root.resolve("backup"), bytes.toByteArray());
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    private RaftSettings settings(String name, List<String> members) {
        String self = "127.0.0.1:" + TestServers.freePort();
        return new RaftSettings(
                root.resolve("new"),
                self,
                "127.0.0.1",
                TestLogs.group(name, members.isEmpty() ? members : List.of(self)),
                Duration.ofMillis(500));
    }

    private ServerEngine start(RaftSettings raft, long clock) {
        EngineSettings settings =
                new EngineSettings(raft.address(), raft.address(), ServerLimits.defaults(), Duration.ofSeconds(2));
        return new ServerEngine(settings, machine -> TestLogs.open(raft, machine), TimeSource.system(), () -> clock);
    }

    private RaftSettings begin() {
        RaftSettings raft = settings("next", List.of("self"));
        Backup.InitialLogState beginning = Backup.read(file);
        RaftReplicatedLog.begin(
                raft, beginning.position().index(), beginning.position().term(), beginning.image());
        return raft;
    }

    @Test
    void tokensAreRaisedOnceRegardlessOfTheClock() {
        RaftSettings raft = begin();
        long before = grants + Backup.STEP;
        for (int start = 0; start < 2; start++) {
            try (ServerEngine server = start(raft, 0)) {
                Await.until("the node serves", () -> server.status().serves());
                long now = server.status().table().grants();
                assertThat(now).isBetween(before, start == 0 ? before + TimeUnit.MINUTES.toMicros(1) : before);
                before = now;
            }
        }
    }

    @Test
    void tokensAreRaisedAboveAnEarlierRestoreOfTheSameBackUp() {
        long later = grants + TimeUnit.DAYS.toMicros(1);
        try (ServerEngine server = start(begin(), later)) {
            Await.until("the node serves", () -> server.status().serves());
            assertThat(server.status().table().grants()).isGreaterThanOrEqualTo(later + Backup.STEP);
        }
    }

    @Test
    void theDataOfAnotherClusterIsRefused() {
        RaftSettings raft = begin();
        RaftSettings other = new RaftSettings(
                raft.directory(),
                raft.address(),
                raft.listen(),
                TestLogs.group("third", List.of()),
                raft.electionTimeout());

        assertThatThrownBy(() -> start(other, 0))
                .isInstanceOf(LogException.class)
                .hasMessageStartingWith("The data directory belongs to another cluster. cluster=next wanted=third");
    }

    @Test
    void aNamedClusterMustBeCreatedByARestore() {
        assertThatThrownBy(() -> start(settings("next", List.of("self")), 0))
                .isInstanceOf(LogException.class)
                .hasMessageStartingWith("A named cluster must be created by a restore");
    }

    @Test
    void aNonEmptyDirectoryIsLeftUnchanged() throws IOException {
        Path directory = Files.createDirectory(root.resolve("new"));
        Path notes = Files.writeString(directory.resolve("notes"), "keep");

        assertThatThrownBy(this::begin)
                .isInstanceOf(LogException.class)
                .hasMessageStartingWith("The data directory is not empty.");

        assertThat(directory.toFile().list()).containsExactly("notes");
        assertThat(notes).hasContent("keep");
    }

    @Test
    void aDirectoryInUseIsRefused() {
        assertThatThrownBy(() -> RaftReplicatedLog.begin(
                        TestLogs.settings(
                                nodes.directory(0),
                                "127.0.0.1:1",
                                "127.0.0.1",
                                List.of("127.0.0.1:1"),
                                Duration.ofSeconds(1)),
                        1,
                        1,
                        Backup.read(file).image()))
                .isInstanceOf(LogException.class)
                .hasMessageStartingWith("The data directory is in use by another server.");
    }

    private void refused(String changed, boolean withChecksum, String sentence) throws IOException {
        byte[] bytes = changed.getBytes(StandardCharsets.UTF_8);
        FileChecksumTrailer trailer = new FileChecksumTrailer();
        trailer.adding(OutputStream.nullOutputStream()).write(bytes);
        Path other = Files.write(root.resolve("other"), bytes);
        if (withChecksum) {
            Files.write(other, trailer.line(), java.nio.file.StandardOpenOption.APPEND);
        }
        assertThatThrownBy(() -> Backup.read(other))
                .isInstanceOf(LogException.class)
                .hasMessageStartingWith(sentence);
    }

    @Test
    void aFileThatIsNotABackUpOfThisVersionIsRefused() throws IOException {
        String whole = text.substring(0, text.lastIndexOf("sha256 "));
        String torn = "The back-up is incomplete or damaged, or the file is not a back-up.";
        assertThat(Objects.requireNonNull(Backup.read(file)).position().term()).isPositive();

        refused("", false, torn);
        refused("something else", false, torn);
        refused(whole, false, torn);
        refused(text.substring(0, text.length() - 1), false, torn);
        refused(text.replaceFirst("clock 1", "clock 2"), false, torn);
        refused(
                whole.replaceFirst("locker-backup 1", "locker-backup 2"),
                true,
                "The back-up was written by another version");
        refused("something else\n" + whole, true, "The file is not a back-up of a lock server.");
        refused(whole.replaceFirst("locker-table 1", "locker-table 9"), true, "This version cannot read the back-up.");
        refused(whole.replaceFirst("clock 1", "clock 2"), true, "This version cannot read the back-up.");
        refused(
                whole.replaceFirst("locker-backup 1 [0-9]+", "locker-backup 1 99999"),
                true,
                "The back-up's header does not match its contents.");
    }
}
