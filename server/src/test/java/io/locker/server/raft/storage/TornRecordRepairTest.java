package io.locker.server.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.server.log.LogException;
import io.locker.server.log.LogStateMachine;
import io.locker.server.raft.RaftReplicatedLog;
import io.locker.server.raft.TestLogs;
import io.locker.testkit.Await;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests how a node recovers its log files after a power loss. */
@Timeout(120)
@Tag("ci")
@Tag("each-java")
final class TornRecordRepairTest {
    private static final Duration ELECTION = Duration.ofMillis(200);
    /** Longer than a block of the file, so that the record has several fragments. */
    private static final int LONG = 100_000;

    @TempDir
    Path root;

    private final String self = "127.0.0.1:" + TestServers.freePort();
    private long before;
    private long after;

    /** The possible remnants of a record that was being written. */
    enum Torn {
        NOT_ALL_OF_IT {
            @Override
            void tear(RandomAccessFile file, long from, long to) throws IOException {
                file.setLength(from + (to - from) / 2);
            }
        },
        ZEROS_AT_ITS_END {
            @Override
            void tear(RandomAccessFile file, long from, long to) throws IOException {
                write(file, from + (to - from) / 2, new byte[(int) (to - from) / 2]);
            }
        },
        ZEROS_AND_THEN_ITS_END {
            @Override
            void tear(RandomAccessFile file, long from, long to) throws IOException {
                write(file, from, new byte[(int) (to - from) / 2]);
            }
        },
        ZEROS_ALONE {
            @Override
            void tear(RandomAccessFile file, long from, long to) throws IOException {
                write(file, from, new byte[(int) (to - from)]);
            }
        },
        WHAT_STOOD_THERE_BEFORE {
            @Override
            void tear(RandomAccessFile file, long from, long to) throws IOException {
                byte[] any = new byte[(int) (to - from)];
                new Random(13).nextBytes(any);
                write(file, from, any);
            }
        };

        abstract void tear(RandomAccessFile file, long from, long to) throws IOException;
    }

    /** Records the applied entries. */
    private static final class Notes implements LogStateMachine {
        private final List<String> applied = new CopyOnWriteArrayList<>();
        private volatile long term;

        @Override
        public void apply(long index, byte[] entry) {
            applied.add(new String(entry, StandardCharsets.UTF_8));
        }

        @Override
        public void becameLeader(long since) {
            term = since;
        }

        @Override
        public void lostLeadership() {}

        @Override
        public void leaderChanged(Optional<String> leader) {}

        @Override
        public Image save() {
            return out -> {};
        }

        @Override
        public void load(InputStream in) {}

        @Override
        public void stopped(LogException why) {}
    }

    private RaftReplicatedLog open(Notes notes) {
        RaftReplicatedLog log =
                TestLogs.open(TestLogs.settings(root, self, "127.0.0.1", List.of(self), ELECTION), notes);
        Await.until("the node leads", () -> notes.term > 0);
        return log;
    }

    /** Writes three acknowledged entries, and a fourth that the tests treat as being written during the power loss. */
    @BeforeEach
    void write() throws IOException {
        Notes notes = new Notes();
        try (RaftReplicatedLog log = open(notes)) {
            for (String entry : List.of("a", "b".repeat(LONG), "c")) {
                append(log, notes, entry);
            }
            before = Files.size(file());
            append(log, notes, "d".repeat(LONG));
            after = Files.size(file());
        }
        assertThat(after).isGreaterThan(before + LONG);
    }

    private static void append(RaftReplicatedLog log, Notes notes, String entry) {
        log.append(notes.term, entry.getBytes(StandardCharsets.UTF_8), why -> {});
        Await.until("the entry is applied", () -> notes.applied.contains(entry));
    }

    /** Returns the current write-ahead log file. */
    private Path file() throws IOException {
        try (Stream<Path> files = Files.list(root.resolve("log"))) {
            return files.filter(file -> file.toString().endsWith(".log"))
                    .max(Path::compareTo)
                    .orElseThrow();
        }
    }

    private static void write(RandomAccessFile file, long at, byte[] bytes) throws IOException {
        file.seek(at);
        file.write(bytes);
    }

    @ParameterizedTest
    @EnumSource
    void aTornRecordIsDroppedAndAcknowledgedEntriesAreKept(Torn torn) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(file().toFile(), "rw")) {
            torn.tear(file, before, after);
        }

        Notes notes = new Notes();
        try (RaftReplicatedLog log = open(notes)) {
            append(log, notes, "e");
        }

        assertThat(notes.applied).containsExactly("a", "b".repeat(LONG), "c", "e");
        Notes again = new Notes();
        open(again).close();
        assertThat(again.applied).containsExactlyElementsOf(notes.applied);
    }

    @Test
    void garbageAfterTheLastRecordLosesNoEntry() throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(file().toFile(), "rw")) {
            byte[] any = new byte[5_000];
            Arrays.fill(any, (byte) 0x5a);
            write(file, file.length(), any);
        }

        Notes notes = new Notes();
        open(notes).close();

        assertThat(notes.applied).hasSize(4);
    }

    /** SOFAJRaft alone would open such a log, and drop this record and all later ones. */
    @ParameterizedTest
    @EnumSource
    void aLogWithADamagedAcknowledgedRecordIsRefused(Damage damage) throws IOException {
        long at;
        Notes notes = new Notes();
        try (RaftReplicatedLog log = open(notes)) {
            append(log, notes, "e");
            at = Files.size(file());
            append(log, notes, "f");
            append(log, notes, "g");
        }
        Path damaged = file();
        try (RandomAccessFile file = new RandomAccessFile(damaged.toFile(), "rw")) {
            file.seek(at);
            byte[] bytes = new byte[20];
            file.readFully(bytes);
            for (int i = 0; i < bytes.length; i++) {
                bytes[i] = (byte) ((bytes[i] & damage.keeps) ^ damage.turns);
            }
            write(file, at, bytes);
        }
        byte[] found = Files.readAllBytes(damaged);

        assertThatThrownBy(() -> open(new Notes()))
                .isInstanceOf(LogException.class)
                .hasMessageStartingWith("The log is damaged before its end, so confirmed entries may be lost."
                        + " file=" + damaged + " position=" + at);
        assertThat(Files.readAllBytes(damaged)).isEqualTo(found);
    }

    enum Damage {
        SOME_BITS(0xff, 0x10),
        ZEROS(0, 0),
        ONES(0, 0xff);

        private final int keeps;
        private final int turns;

        Damage(int keeps, int turns) {
            this.keeps = keeps;
            this.turns = turns;
        }
    }
}
