package io.locker.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.testkit.Await;
import io.locker.testkit.Examination;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What {@code locker doctor} finds on a real Kafka. */
@Tag("ci")
final class KafkaExaminerTest {
    @Test
    void aSingleReplicaAndAnUnsafeSettingAreFound() throws Exception {
        KafkaTestTopic topic = KafkaTestTopic.onSharedBroker("");
        assertThat(Examination.of(new KafkaBackendProvider(), topic.address()).isSetUp())
                .isFalse();
        Locker.open(topic.address(), LockerOptions.defaults().withRequestTimeout(Await.SOON))
                .close();

        Examination single = Examination.of(new KafkaBackendProvider(), topic.address());
        assertThat(single.isSetUp()).isTrue();
        assertThat(single.findings()).hasSize(2).allMatch(finding -> finding.startsWith("REPLICATION DURABLE"));

        String stricter = topic.address().replace("replication=1", "replication=3");
        assertThat(Examination.of(new KafkaBackendProvider(), stricter).findings())
                .anyMatch(finding -> finding.matches("DURABILITY LINEARIZABLE .*min.insync.replicas.*"));
    }
}
