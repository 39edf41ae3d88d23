package io.locker.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.spi.BackendUri;
import io.locker.spi.LogBackend;
import io.locker.spi.TimeSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What Locker assumes of Kafka's own clients. */
@Tag("ci")
final class KafkaSharedClientsTest {
    private static KafkaSharedClients connect(KafkaTestTopic topic) {
        return KafkaSharedClients.connect(
                KafkaAddress.of(BackendUri.parse(topic.address())), Duration.ofMinutes(1), TimeSource.system(), true);
    }

    @Test
    void loadingADeletedSnapshotReturnsEmpty() {
        KafkaTestTopic topic = KafkaTestTopic.onSharedBroker("&keep=0s");
        try (LogBackend log = topic.open(Duration.ofMinutes(1)).partitions().get(0);
                KafkaSharedClients connection = connect(topic)) {
            log.save(new LogBackend.Snapshot(log.append("a"), "old"));
            KafkaSnapshots snapshots = new KafkaSnapshots(connection, 0);
            KafkaSnapshots.SnapshotHeader old =
                    snapshots.survey(connection.topics().open().id()).newest().orElseThrow();

            log.save(new LogBackend.Snapshot(log.append("b"), "new"));

            assertThat(snapshots.load(old)).isEmpty();
        }
    }

    @Test
    void allSettingsExceptGroupsAndTransactionsArePassedOn(@TempDir Path directory) throws IOException {
        Path file = Files.write(
                directory.resolve("kafka.properties"),
                List.of("retry.backoff.ms=70", "group.id=shop", "transactional.id=shop"));

        try (KafkaSharedClients connection =
                connect(KafkaTestTopic.onSharedBroker("&socket.connection.setup.timeout.ms=9000&config=" + file))) {
            assertThat(connection.clients().common())
                    .containsEntry("socket.connection.setup.timeout.ms", "9000")
                    .containsEntry("retry.backoff.ms", "70")
                    .doesNotContainKeys("group.id", "transactional.id");
        }
    }
}
