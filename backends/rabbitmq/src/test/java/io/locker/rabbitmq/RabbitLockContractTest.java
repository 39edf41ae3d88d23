package io.locker.rabbitmq;

import io.locker.testkit.contract.LockContract;
import io.locker.testkit.contract.LockSubject;
import io.locker.testkit.contract.RunsReducedContract;
import org.junit.jupiter.api.Tag;

/** The lock contract on RabbitMQ. */
@RunsReducedContract
@Tag("ci")
final class RabbitLockContractTest extends LockContract {

    @Override
    protected LockSubject newSubject() {
        return new RabbitLockSubject(RabbitTestStream.shared());
    }
}
