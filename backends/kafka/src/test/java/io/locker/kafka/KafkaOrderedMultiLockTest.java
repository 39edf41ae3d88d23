package io.locker.kafka;

import io.locker.testsupport.OrderedMultiLockContract;
import org.junit.jupiter.api.Tag;

/** Multi-locks that are taken in order, on a topic with one partition. */
@Tag("ci")
final class KafkaOrderedMultiLockTest extends OrderedMultiLockContract {

    @Override
    protected String newAddress() {
        return KafkaTestTopic.onSharedBroker("").address();
    }
}
