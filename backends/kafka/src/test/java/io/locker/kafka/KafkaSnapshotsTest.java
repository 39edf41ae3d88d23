package io.locker.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.BackendUnavailableException;
import io.locker.spi.LogBackend;
import io.locker.spi.LogBackend.Snapshot;
import io.locker.testkit.RecordingLogFollower;
import io.locker.testsupport.server.KafkaLaunchConfig;
import io.locker.testsupport.server.TestServers;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests when entries and snapshots are deleted, and the handling of incomplete snapshots. */
@Tag("ci")
@Timeout(180)
final class KafkaSnapshotsTest {

    /** Returns barely compressible text, which therefore needs several chunks. */
    private static String large(long seed) {
        Random random = new Random(seed);
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < 2_000_000; i++) {
            text.append((char) ('!' + random.nextInt(90)));
        }
        return text.toString();
    }

    @Test
    void entriesBeforeASnapshotAreDeletedAfterTheirRetention() {
        KafkaTestTopic testTopic = KafkaTestTopic.onSharedBroker("&keep=0s");
        try (LogBackend log = testTopic.open();
                LogBackend other = testTopic.open()) {
            log.append("a");
            long second = log.append("b");
            log.save(new Snapshot(second, "state"));

            assertThatThrownBy(() -> RecordingLogFollower.of(log, second - 1))
                    .isInstanceOf(BackendUnavailableException.class)
                    .hasMessageContaining("first=" + second);
            try (RecordingLogFollower heard = RecordingLogFollower.of(other, second)) {
                heard.await(1);
                assertThat(heard.texts()).containsExactly("b");
            }
            assertThat(other.madeAt()).isEqualTo(log.madeAt());
        }
    }

    @Test
    void entriesAreKeptAsLongAsTheAddressSays() {
        KafkaTestTopic testTopic = KafkaTestTopic.onSharedBroker("&keep=1h");
        try (LogBackend log = testTopic.open()) {
            long first = log.append("a");
            long second = log.append("b");
            log.save(new Snapshot(second, "state"));

            try (RecordingLogFollower heard = RecordingLogFollower.of(log, first)) {
                heard.await(2);
                assertThat(heard.texts()).containsExactly("a", "b");
            }
        }
    }

    @Test
    @Tag("slow")
    void aBacklogOfSnapshotsIsDeletedHoweverLongThatTakes() {
        KafkaTestTopic testTopic = KafkaTestTopic.onSharedBroker("&keep=1h");
        long first;
        try (LogBackend log = testTopic.open()) {
            first = log.append("a");
            for (int i = 0; i < 150; i++) {
                log.save(new Snapshot(log.append("b"), "state"));
            }
        }
        try (LogBackend log = testTopic
                .with("replication=1&keep=0s")
                .open(Duration.ofSeconds(1))
                .partitions()
                .get(0)) {
            log.save(new Snapshot(log.append("c"), "state"));

            assertThatThrownBy(() -> RecordingLogFollower.of(log, first)).hasMessageContaining("no longer has");
        }
    }

    @Test
    void aSnapshotOfManyChunksIsReadBackUnchanged() {
        KafkaTestTopic testTopic = KafkaTestTopic.onSharedBroker("&keep=0s");
        try (LogBackend log = testTopic.open()) {
            long first = log.append("a");
            log.save(new Snapshot(first, large(1)));
            long second = log.append("b");
            Snapshot newest = new Snapshot(second, large(2));
            log.save(newest);

            assertThat(log.newest()).contains(newest);
        }
    }

    @Test
    void anIncompleteSnapshotIsIgnored() throws Exception {
        KafkaTestTopic testTopic = KafkaTestTopic.onSharedBroker("&keep=0s");
        try (LogBackend log = testTopic.open()) {
            Snapshot whole = new Snapshot(log.append("a"), "state");
            log.save(whole);
            try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(
                    Map.of("bootstrap.servers", broker()), new ByteArraySerializer(), new ByteArraySerializer())) {
                for (int i = 0; i < 20; i++) {
                    producer.send(new ProducerRecord<>(
                                    testTopic.topic() + "-snapshots", 0, new byte[] {1}, new byte[10]))
                            .get();
                }
            }

            assertThat(log.newest()).contains(whole);
            Snapshot next = new Snapshot(log.append("b"), "state 2");
            log.save(next);
            assertThat(log.newest()).contains(next);
        }
    }

    private static String broker() {
        return "127.0.0.1:" + TestServers.shared(KafkaLaunchConfig.PLAIN).port();
    }

    @Test
    void missingSnapshotsAreReported() throws Exception {
        KafkaTestTopic testTopic = KafkaTestTopic.onSharedBroker("&keep=0s");
        try (LogBackend log = testTopic.open()) {
            log.append("a");
            log.save(new Snapshot(log.append("b"), "state"));
            testTopic.delete(testTopic.topic() + "-snapshots");
        }

        assertThatThrownBy(testTopic::open)
                .isInstanceOf(BackendUnavailableException.class)
                .hasMessageContaining("lost its first entries");
    }
}
