package io.locker.internal.text;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import org.junit.jupiter.api.Test;

final class ResourceTextTest {

    private static String read(byte[] content) {
        return ResourceText.read("a.sql", new ByteArrayInputStream(content));
    }

    @Test
    void bothLineEndingsGiveTheSameText() {
        assertThat(read("a\r\n\r\nb\nc".getBytes(UTF_8))).isEqualTo("a\n\nb\nc");
    }

    @Test
    void anotherEncodingIsRefused() {
        assertThatThrownBy(() -> read("a".getBytes(UTF_16))).hasMessageEndingWith("UTF-8. resource=a.sql");
    }

    @Test
    void aMissingResourceIsNamed() {
        assertThatThrownBy(() -> ResourceText.read("a.sql", null)).hasMessageContainingAll("missing", "resource=a.sql");
    }
}
