package io.locker.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.rabbitmq.RabbitMessage.Kind;
import io.locker.rabbitmq.RabbitMessage.SnapshotPart;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Tests the format of the messages in the stream. */
final class RabbitMessageTest {

    private static RabbitMessage read(String text) {
        return Objects.requireNonNull(RabbitMessage.read(text.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void theFormatOfAnEntryIsStable() {
        byte[] body = RabbitMessage.write(Kind.ENTRY, 1_700_000_000_000_000L, "writer 7", "two\nlines \u00e4");

        assertThat(new String(body, StandardCharsets.UTF_8))
                .isEqualTo("locker-stream 1 entry 1700000000000000 writer 7\ntwo\nlines \u00e4");
        RabbitMessage record = Objects.requireNonNull(RabbitMessage.read(body));
        assertThat(record.kind()).isEqualTo(Kind.ENTRY);
        assertThat(record.made()).isEqualTo(1_700_000_000_000_000L);
        assertThat(record.writer()).isEqualTo("writer");
        assertThat(record.number()).isEqualTo(7);
        assertThat(record.text()).isEqualTo("two\nlines \u00e4");
    }

    @Test
    void aSnapshotPartSurvivesARoundTrip() {
        RabbitMessage record = Objects.requireNonNull(
                RabbitMessage.read(RabbitMessage.write(new SnapshotPart(12, 1, 3), 5, "writer 8", "text")));

        assertThat(record.kind()).isEqualTo(Kind.PART);
        assertThat(record.part()).isEqualTo(new SnapshotPart(12, 1, 3));
        assertThat(record.text()).isEqualTo("text");
    }

    @Test
    void aForeignMessageIsIgnored() {
        assertThat(RabbitMessage.read(new byte[0])).isNull();
        assertThat(RabbitMessage.read("hello".getBytes(StandardCharsets.UTF_8))).isNull();
        assertThat(RabbitMessage.read(new byte[1_000])).isNull();
    }

    @Test
    void aMessageOfALaterVersionIsPassedOnToBeRefused() {
        for (String later : List.of(
                "locker-stream 2 entry 1 w 1\nx",
                "locker-stream 1 other 1 w 1\nx",
                "locker-stream 1 entry x w 1\nx",
                "locker-stream 1 entry 1 w 1 more\nx")) {
            assertThat(read(later).kind()).as(later).isEqualTo(Kind.UNKNOWN);
            assertThat(read(later).text()).isEqualTo(later);
        }
    }

    @Test
    void aSnapshotIsCutBetweenCharacters() {
        String text = "x".repeat(99_999) + "\ud83d\ude00" + "y".repeat(150_000);

        List<String> parts = RabbitSnapshots.parts(text);

        assertThat(parts).hasSize(3);
        assertThat(parts.get(0)).endsWith("\ud83d\ude00");
        assertThat(String.join("", parts)).isEqualTo(text);
        assertThat(RabbitSnapshots.parts("")).containsExactly("");
    }
}
