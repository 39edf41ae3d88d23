package io.locker.kafka;

import io.locker.testkit.contract.LockSubject;
import io.locker.testsupport.programs.GeneratedProgramsContract;
import org.junit.jupiter.api.Tag;

/** Generated programs on a topic with one partition. */
@Tag("slow")
final class KafkaGeneratedProgramsTest extends GeneratedProgramsContract {
    @Override
    protected LockSubject newSubject() {
        return new KafkaLockSubject(KafkaTestTopic.onSharedBroker(""));
    }
}
