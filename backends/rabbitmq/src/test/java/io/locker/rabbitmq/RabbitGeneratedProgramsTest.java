package io.locker.rabbitmq;

import io.locker.testkit.contract.LockSubject;
import io.locker.testsupport.programs.GeneratedProgramsContract;
import org.junit.jupiter.api.Tag;

/** Generated programs on RabbitMQ. */
@Tag("slow")
final class RabbitGeneratedProgramsTest extends GeneratedProgramsContract {

    @Override
    protected LockSubject newSubject() {
        return new RabbitLockSubject(RabbitTestStream.shared());
    }
}
