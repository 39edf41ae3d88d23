package io.locker.rabbitmq;

import io.locker.testkit.LogContract;
import io.locker.testsupport.server.ServerVersion;
import io.locker.testsupport.server.TestServers;
import org.junit.jupiter.api.Tag;

/** The short contract on RabbitMQ 4. */
@Tag("slow")
final class Rabbit4ContractTest extends LogContract {
    @Override
    protected LogSubject newSubject() {
        return RabbitLogContractTest.subjectOn(RabbitTestStream.on(TestServers.shared(ServerVersion.RABBITMQ_4)));
    }
}
