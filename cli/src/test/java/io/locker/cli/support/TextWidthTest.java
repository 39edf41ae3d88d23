package io.locker.cli.support;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TextWidthTest {
    @ParameterizedTest
    @CsvSource({
        "pid 12345, 9, pid 12345",
        "pid 12345, 8, pid 123…",
        "注文注文, 6, 注文…",
        "🔒🔒🔒, 4, 🔒…",
        "e\u0301e\u0301, 2, e\u0301e\u0301"
    })
    void truncationCountsColumnsAndAddsAnEllipsis(String text, int columns, String shown) {
        assertThat(TextWidth.cut(text, columns)).isEqualTo(shown);
    }

    @Test
    void aLongNameIsTruncatedInTheMiddle() {
        assertThat(TextWidth.cutMiddle("orders/europe/4711", 12)).isEqualTo("orders/…4711");
    }

    @Test
    void aSentenceWrapsAndOnlyALongWordIsCut() {
        assertThat(TextWidth.wrap("one two three 0123456789 end", 8))
                .containsExactly("one two", "  three", "  01234…", "  end");
    }
}
