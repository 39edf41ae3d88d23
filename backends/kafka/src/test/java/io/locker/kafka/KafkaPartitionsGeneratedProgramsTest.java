package io.locker.kafka;

import io.locker.testkit.contract.LockSubject;
import io.locker.testsupport.programs.GeneratedProgramsContract;
import io.locker.testsupport.server.KafkaLaunchConfig;
import io.locker.testsupport.server.TestServers;
import org.junit.jupiter.api.Tag;

/** Generated programs on a topic with the default number of partitions. */
@Tag("slow")
final class KafkaPartitionsGeneratedProgramsTest extends GeneratedProgramsContract {

    @Override
    protected LockSubject newSubject() {
        return new KafkaLockSubject(KafkaTestTopic.on(TestServers.shared(KafkaLaunchConfig.PLAIN), "replication=1"));
    }
}
