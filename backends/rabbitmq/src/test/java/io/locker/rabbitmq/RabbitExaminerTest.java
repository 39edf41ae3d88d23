package io.locker.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.spi.Check;
import io.locker.spi.Checkup.Status;
import io.locker.spi.Question;
import io.locker.testkit.Await;
import io.locker.testkit.Examination;
import io.locker.testsupport.health.HealthContract;
import io.locker.testsupport.health.Plants;
import io.locker.testsupport.server.TestServers;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What {@code locker doctor} learns from a real RabbitMQ. */
@Tag("ci")
final class RabbitExaminerTest extends HealthContract {
    @Test
    @Plants(Question.MEMBER_LOSS)
    void theVersionAndTheNodesAreCheckedAndNoStreamIsCreated() {
        try (RabbitTestStream stream = RabbitTestStream.shared()) {
            assertThat(examine(stream.uri()).isSetUp()).isFalse();
            assertThat(examine(stream.uri()).isSetUp()).isFalse();
            RabbitTestStream.open(stream.uri(), Await.SOON).close();

            Examination examination = examine(stream.uri());

            assertThat(examination.isSetUp()).isTrue();
            assertThat(examination.checks(Status.SOUND)).containsExactly(Check.CONNECTION, Check.VERSION);
            assertThat(examination.findings()).isEmpty();

            String down = "127.0.0.1:" + TestServers.freePort();
            assertThat(examine(stream.uri().replace("127.0.0.1", down + ",127.0.0.1"))
                            .findings())
                    .singleElement()
                    .asString()
                    .contains(down);
        }
    }
}
