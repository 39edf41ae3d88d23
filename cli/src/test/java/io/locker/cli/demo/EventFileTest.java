package io.locker.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.cli.support.CommandException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Events as lines of JSON. */
final class EventFileTest {
    private static final Path RECORDED = Path.of("../docs/demo.jsonl");
    private static final String BEGAN = "{\"act\":1,\"atMillis\":0,\"who\":\"locker\",\"event\":\"began\"}\n";

    @TempDir
    Path directory;

    @Test
    void eventsAreWrittenAsTheyWereRead() throws IOException {
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        EventFile file = new EventFile(new PrintStream(written, true, StandardCharsets.UTF_8));
        List<DemoEvent> ofAct = new ArrayList<>();
        for (DemoEvent event : EventFile.read(RECORDED)) {
            ofAct.add(event);
            file.see(event);
            if (event.kind() == DemoEvent.Kind.ENDED) {
                file.hear(ActOutcome.of(ofAct));
                ofAct.clear();
            }
        }
        assertThat(written.toString(StandardCharsets.UTF_8)).isEqualTo(Files.readString(RECORDED));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "\n",
                "{}",
                "no JSON",
                "{\"act\":1,\"atMillis\":0,\"who\":\"Alice\",\"event\":\"opened\"}",
                "{\"act\":9,\"atMillis\":0,\"who\":\"locker\",\"event\":\"began\"}",
                "{\"act\":1,\"atMillis\":99999999999999999999,\"who\":\"locker\",\"event\":\"began\"}",
                BEGAN + BEGAN,
                BEGAN + "{\"act\":1,\"atMillis\":1,\"who\":\"Mallory\",\"event\":\"opened\"}",
                BEGAN + "{\"act\":1,\"atMillis\":1,\"who\":\"Alice\",\"event\":\"danced\"}",
                BEGAN + "{\"act\":1,\"atMillis\":1,\"who\":\"Alice\",\"event\":\"granted\",\"token\":\"x\"}",
                BEGAN + "{\"act\":2,\"atMillis\":1,\"who\":\"Alice\",\"event\":\"waits\"}"
            })
    void aFileWithoutEventsIsRefused(String text) throws IOException {
        Path file = Files.writeString(directory.resolve("events"), text);
        assertThatThrownBy(() -> EventFile.read(file))
                .isInstanceOfSatisfying(
                        CommandException.class,
                        refused -> assertThat(refused.exitCode()).isEqualTo(64))
                .hasMessageContaining("file=" + file);
    }
}
