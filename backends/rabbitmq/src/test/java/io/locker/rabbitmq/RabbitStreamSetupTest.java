package io.locker.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.locker.api.BackendUnavailableException;
import io.locker.spi.LogBackend;
import io.locker.testkit.Await;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests queues that already exist when Locker connects. */
@Tag("ci")
final class RabbitStreamSetupTest {
    private RabbitTestStream testStream = RabbitTestStream.shared();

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

    @ParameterizedTest
    @MethodSource("safeArguments")
    void aSafeStreamWithALongNameIsUsed(Map<String, Object> arguments) {
        testStream = testStream.withLongName();
        declare(true, arguments);

        used();
    }

    static List<Map<String, Object>> safeArguments() {
        return List.of(
                Map.of("x-queue-type", "stream"),
                Map.of("x-queue-type", "stream", "x-initial-cluster-size", 1),
                Map.of("x-queue-type", "stream", "x-queue-leader-locator", "balanced"));
    }

    @ParameterizedTest
    @MethodSource("unsafeArguments")
    void aQueueWithALongNameIsRefusedForItsTrueCause(Map<String, Object> arguments, String cause) {
        testStream = testStream.withLongName();
        declare(true, arguments);

        refused(cause);
    }

    static List<Arguments> unsafeArguments() {
        return List.of(
                arguments(
                        Map.of("x-queue-type", "quorum", "x-queue-leader-locator", "balanced"),
                        "The queue is not a stream;"),
                arguments(
                        Map.of("x-queue-type", "stream", "x-max-age", "1h", "x-initial-cluster-size", 1),
                        "argument=x-max-age value=unknown"),
                arguments(
                        Map.of("x-queue-type", "stream", "x-max-length-bytes", 1_000_000L, "x-initial-cluster-size", 1),
                        "or shorten the names. argument=x-max-length-bytes"),
                arguments(
                        Map.of("x-queue-type", "stream", "x-max-length-bytes", 500_000_000L),
                        "argument=x-stream-max-segment-size-bytes value=500000000"));
    }

    @Test
    void aLongNamedStreamOfAnotherSizeNeedsThatMaxBytes() {
        testStream = testStream.withLongName();
        String sized = testStream.uri() + "&maxBytes=2000000000";
        RabbitTestStream.open(sized, Await.SOON).close();

        refused("set maxBytes to its size limit");
        RabbitTestStream.open(sized, Await.SOON).close();
    }

    @Test
    void foreignMessagesInTheStreamAreSkipped() {
        used();
        testStream.operate(channel -> channel.basicPublish("", testStream.stream(), null, new byte[] {1, 2, 3}));

        used();
    }
}
