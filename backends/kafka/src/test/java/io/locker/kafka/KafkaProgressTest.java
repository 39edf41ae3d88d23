package io.locker.kafka;

import io.locker.testsupport.progress.NetworkProgressContract;
import io.locker.testsupport.server.KafkaLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.TestServer;
import org.junit.jupiter.api.Tag;

@Tag("slow")
final class KafkaProgressTest extends NetworkProgressContract {
    @Override
    protected ServerLaunchConfig server() {
        return KafkaLaunchConfig.PLAIN;
    }

    @Override
    protected String address(TestServer server) {
        return KafkaTestTopic.on(server, "replication=1&partitions=1").address();
    }
}
