package io.locker.rabbitmq;

import io.locker.testkit.progress.NetworkProgressContract;
import io.locker.testkit.server.RabbitLaunchConfig;
import io.locker.testkit.server.ServerLaunchConfig;
import io.locker.testkit.server.TestServer;
import org.junit.jupiter.api.Tag;

@Tag("slow")
final class RabbitProgressTest extends NetworkProgressContract {
    @Override
    protected ServerLaunchConfig server() {
        return RabbitLaunchConfig.PLAIN;
    }

    @Override
    protected String address(TestServer server) {
        return RabbitTestStream.on(server).uri();
    }
}
