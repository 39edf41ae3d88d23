package io.locker.kafka;

import static io.locker.api.AcquireOptions.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.replica.LogEntry;
import io.locker.replica.LogEntryCodec;
import io.locker.replica.ParticipantSettings;
import io.locker.replica.Replica;
import io.locker.spi.LogBackend;
import io.locker.spi.LogBackend.Entry;
import io.locker.spi.LogBackend.Snapshot;
import io.locker.testkit.Await;
import io.locker.testkit.RecordingLogFollower;
import io.locker.testsupport.server.KafkaLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Snapshots that cover entries which the log has lost. */
@Tag("ci")
@Timeout(180)
final class KafkaLostTailTest {
    private static final LockerOptions OPTIONS =
            LockerOptions.defaults().withLease(Duration.ofMinutes(5)).withRequestTimeout(Await.SOON);
    private static final String MARK = LogEntryCodec.encode(new LogEntry("test", 1, List.of(), true, Optional.empty()));
    private static final String OTHER = "locker-log 1 other 1";

    private static Replica emptyReplica(LogBackend log) {
        ParticipantSettings usual = ParticipantSettings.of("test");
        ParticipantSettings settings =
                new ParticipantSettings(usual.writer(), usual.limits(), 1, usual.slot(), usual.pace());
        return Replica.ofNew(settings, log.madeAt());
    }

    /** Appends a mark, and returns the snapshot at it. The log must have all its entries. */
    private static Snapshot snapshotAtEnd(LogBackend log) {
        long mark = log.append(MARK);
        Replica replica = emptyReplica(log);
        try (RecordingLogFollower heard = RecordingLogFollower.of(log, 1)) {
            Await.until("the mark is read", () -> heard.entries().stream().anyMatch(entry -> entry.index() == mark));
            heard.entries().stream().filter(entry -> entry.index() <= mark).forEach(replica::apply);
        }
        return Objects.requireNonNull(replica.takeSnapshot());
    }

    /** The snapshot at a mark that the log does not have. The first leader's epoch is 1. */
    private static Snapshot snapshotOfLostMark(LogBackend log, long index, long epoch) {
        Replica replica = emptyReplica(log);
        replica.apply(new Entry(index, log.madeAt(), epoch, MARK));
        return Objects.requireNonNull(replica.takeSnapshot());
    }

    @Test
    void aSnapshotBeyondTheEndOfTheLogDoesNotBlockIt() throws Exception {
        KafkaTestTopic testTopic = KafkaTestTopic.onSharedBroker("");
        try (LogBackend log = testTopic.open();
                Locker holder = Locker.open(testTopic.address(), OPTIONS);
                Hold hold = holder.lock("a").acquire()) {
            log.save(snapshotOfLostMark(log, 1_000, 1));

            try (Locker newcomer = Locker.open(testTopic.address(), OPTIONS);
                    Hold next = newcomer.lock("b").acquire(within(Await.SOON))) {
                assertThat(next.token()).isGreaterThan(hold.token());
                assertThat(newcomer.lock("a").tryAcquire()).isEmpty();
            }
        }
    }

    @Test
    void aSnapshotAtAReplacedEntryIsSkipped() {
        try (LogBackend log = KafkaTestTopic.onSharedBroker("").open()) {
            Snapshot sound = snapshotAtEnd(log);
            log.save(sound);

            log.save(snapshotOfLostMark(log, log.append(OTHER), 1));
            assertThat(log.newest()).contains(sound);
            log.save(snapshotOfLostMark(log, log.append(MARK), 0));
            assertThat(log.newest()).contains(sound);
        }
    }

    @Test
    void theLogIsNotTrimmedUpToASnapshotOfLostEntries() {
        try (LogBackend log = KafkaTestTopic.onSharedBroker("&keep=0s").open()) {
            Snapshot sound = snapshotAtEnd(log);
            log.save(snapshotOfLostMark(log, log.append(OTHER), 1));

            log.save(sound);

            assertThat(log.newest()).contains(sound);
            RecordingLogFollower.of(log, sound.index()).close();
            assertThatThrownBy(() -> RecordingLogFollower.of(log, 1)).hasMessageContaining("no longer has");
        }
    }

    @Test
    @Tag("slow")
    void tokensRiseAfterABrokerLostWhatASnapshotCovers() throws Exception {
        try (TestServer broker = TestServers.own(KafkaLaunchConfig.PLAIN.with("broker.session.timeout.ms=2000"))) {
            KafkaTestTopic testTopic = KafkaTestTopic.on(broker, "replication=1&partitions=1");
            Path segment = broker.directory().resolve("data/" + testTopic.topic() + "-0/00000000000000000000.log");
            try (Locker holder = Locker.open(testTopic.address(), OPTIONS)) {
                Hold kept = holder.lock("kept").acquire();
                long flushed = Files.size(segment);
                Hold lost = holder.lock("lost").acquire();
                try (LogBackend log = testTopic.open()) {
                    log.save(snapshotAtEnd(log));
                }

                broker.kill();
                try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
                    file.truncate(flushed);
                }
                broker.restart();

                try (Locker newcomer = Locker.open(testTopic.address(), OPTIONS);
                        Hold next = newcomer.lock("lost").acquire(within(Await.SOON))) {
                    assertThat(next.token()).isGreaterThan(lost.token()).isGreaterThan(kept.token());
                    Await.until("the holder learns of the loss", () -> !lost.isValid());
                    assertThat(holder.lock("other").acquire(within(Await.SOON)).token())
                            .isGreaterThan(next.token());
                }
            }
        }
    }

    /** Deleting records moves the start of the log, as retention does. */
    @Test
    void aTruncatedLogGrantsNothingTwiceAndCanBeRecreated() throws Exception {
        KafkaTestTopic testTopic = KafkaTestTopic.onSharedBroker("");
        FencingToken last;
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", testTopic.broker()));
                Locker running = Locker.open(testTopic.address(), OPTIONS);
                Hold held = running.lock("a").acquire()) {
            admin.deleteRecords(Map.of(new TopicPartition(testTopic.topic(), 0), RecordsToDelete.beforeOffset(-1)))
                    .all()
                    .get();

            assertThatThrownBy(() -> Locker.open(testTopic.address(), OPTIONS))
                    .hasMessageContainingAll(
                            "lost its first entries",
                            "stop all clients, delete the topic",
                            "snapshots=" + testTopic.topic() + "-snapshots");
            try (Hold other = running.lock("b").acquire(within(Await.SOON))) {
                last = other.token();
            }
            assertThat(held.isValid()).isTrue();
        }

        testTopic.delete(testTopic.topic(), testTopic.topic() + "-snapshots");

        try (Locker restarted = Locker.open(testTopic.address(), OPTIONS);
                Hold next = restarted.lock("a").acquire(within(Await.SOON))) {
            assertThat(next.token()).isGreaterThan(last);
        }
    }
}
