package io.locker.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.spi.Check;
import io.locker.spi.Checkup.Status;
import io.locker.testkit.Await;
import io.locker.testkit.Examination;
import org.junit.jupiter.api.Test;

/** What {@code locker doctor} learns from a real RabbitMQ. */
final class RabbitExaminerTest {
    @Test
    void theVersionIsCheckedAndNoStreamIsCreated() {
        try (RabbitTestStream stream = RabbitTestStream.shared()) {
            assertThat(Examination.of(new RabbitBackendProvider(), stream.uri()).isSetUp())
                    .isFalse();
            assertThat(Examination.of(new RabbitBackendProvider(), stream.uri()).isSetUp())
                    .isFalse();
            RabbitTestStream.open(stream.uri(), Await.SOON).close();

            Examination examination = Examination.of(new RabbitBackendProvider(), stream.uri());

            assertThat(examination.isSetUp()).isTrue();
            assertThat(examination.checks(Status.SOUND)).containsExactly(Check.CONNECTION, Check.VERSION);
            assertThat(examination.findings()).isEmpty();
        }
    }
}
