package io.locker.rabbitmq;

import io.locker.testsupport.OrderedMultiLockContract;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;

/** Multi-locks that are taken in order, on a stream. */
@Tag("ci")
final class RabbitOrderedMultiLockTest extends OrderedMultiLockContract {
    @AutoClose
    private final RabbitTestStream stream = RabbitTestStream.shared();

    @Override
    protected String newAddress() {
        return stream.uri();
    }
}
