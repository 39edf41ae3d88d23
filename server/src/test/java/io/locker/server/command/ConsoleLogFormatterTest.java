package io.locker.server.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.Test;

/** The lines of the server's log. */
final class ConsoleLogFormatterTest {
    @Test
    void aRecordInJsonIsOneLine() {
        LogRecord entry = new LogRecord(Level.INFO, "a \"b\"\nc");
        entry.setInstant(Instant.EPOCH);
        entry.setLoggerName("io.locker");

        assertThat(new ConsoleLogFormatter(true).format(entry))
                .isEqualTo("{\"time\":\"1970-01-01T00:00:00Z\",\"level\":\"INFO\",\"logger\":\"io.locker\","
                        + "\"message\":\"a \\\"b\\\"\\u000ac\"}\n");
    }
}
