package io.locker.rabbitmq;

import io.locker.testsupport.progress.NetworkProgressContract;
import io.locker.testsupport.server.RabbitLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.TestServer;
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
