package io.locker.kafka;

import io.locker.testkit.contract.LockContract;
import io.locker.testkit.contract.LockSubject;
import io.locker.testkit.contract.RunsReducedContract;
import org.junit.jupiter.api.Tag;

/** The lock contract on Kafka. */
@RunsReducedContract
@Tag("ci")
final class KafkaLockContractTest extends LockContract {
    @Override
    protected LockSubject newSubject() {
        return new KafkaLockSubject(KafkaTestTopic.onSharedBroker(""));
    }
}
