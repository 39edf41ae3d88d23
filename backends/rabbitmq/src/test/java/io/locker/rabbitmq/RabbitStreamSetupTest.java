package io.locker.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.BackendUnavailableException;
import io.locker.spi.LogBackend;
import io.locker.testkit.Await;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests queues that already exist when Locker connects. */
@Tag("ci")
final class RabbitStreamSetupTest {
    private final RabbitTestStream testStream = RabbitTestStream.shared();

    @AfterEach
    void clear() {
        testStream.close();
    }

    private void declare(boolean durable, Map<String, Object> arguments) {
        testStream.operate(channel -> channel.queueDeclare(testStream.stream(), durable, false, false, arguments));
    }

    private void refused(String... fragments) {
        assertThatThrownBy(() ->
                        RabbitTestStream.open(testStream.uri(), Await.SOON).close())
                .isInstanceOf(BackendUnavailableException.class)
                .hasMessageContainingAll(fragments)
                .hasMessageContaining("stream=" + testStream.stream());
    }

    private void used() {
        try (LogBackend log = testStream.open()) {
            assertThat(log.append("a")).isPositive();
        }
    }

    @Test
    void aClassicQueueIsRefused() {
        declare(true, Map.of());

        refused("The queue is not a stream;", "argument=x-queue-type value=none");
    }

    @Test
    void aQuorumQueueIsRefused() {
        declare(true, Map.of("x-queue-type", "quorum"));

        refused("The queue is not a stream;", "argument=x-queue-type value=quorum");
    }

    @Test
    void aNonDurableQueueIsRefused() {
        declare(false, Map.of());

        refused("not safe for locks", "argument=durable");
    }

    @Test
    void aStreamWithAMaximumAgeIsRefused() {
        declare(true, Map.of("x-queue-type", "stream", "x-max-age", "1h"));

        refused("not safe for locks", "argument=x-max-age value=1h");
    }

    @Test
    void aStreamThatKeepsTooLittleIsRefused() {
        declare(true, Map.of("x-queue-type", "stream", "x-max-length-bytes", 1_000_000L));

        refused("not safe for locks", "argument=x-max-length-bytes value=1000000");
    }

    @Test
    void aStreamWithOversizedSegmentsIsRefused() {
        declare(true, Map.of("x-queue-type", "stream", "x-max-length-bytes", 600_000_000L));

        refused("not safe for locks", "argument=x-stream-max-segment-size-bytes value=500000000");
    }

    @Test
    void aStreamWithUnlimitedRetentionIsUsed() {
        declare(true, Map.of("x-queue-type", "stream"));

        used();
    }

    @Test
    void aStreamWithSafeNonDefaultSizesIsAccepted() {
        declare(
                true,
                Map.of(
                        "x-queue-type",
                        "stream",
                        "x-max-length-bytes",
                        2_000_000_000L,
                        "x-stream-max-segment-size-bytes",
                        100_000_000L,
                        "x-initial-cluster-size",
                        1));

        used();
        used();
    }

    @Test
    void foreignMessagesInTheStreamAreSkipped() {
        used();
        testStream.operate(channel -> channel.basicPublish("", testStream.stream(), null, new byte[] {1, 2, 3}));

        used();
    }
}
