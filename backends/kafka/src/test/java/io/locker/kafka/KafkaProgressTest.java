package io.locker.kafka;

import io.locker.testkit.progress.NetworkProgressContract;
import io.locker.testkit.server.KafkaLaunchConfig;
import io.locker.testkit.server.ServerLaunchConfig;
import io.locker.testkit.server.TestServer;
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
