package io.locker.fuzz;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.locker.internal.store.WakeUpMessage;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

/** The record in a wake-up. */
@Tag("ci")
class WakeUpMessageFuzzTest {

    static Stream<byte[]> records() {
        return Stream.of(
                        "",
                        "5 ",
                        "5 7 4:held",
                        "5 7 2:ä9 1:b8 1:a",
                        "5 7 999999999:held",
                        "5 0 0:",
                        "5 999999999999999999 0:")
                .map(text -> text.getBytes(StandardCharsets.UTF_8));
    }

    @MethodSource("records")
    @FuzzTest
    void anyInputIsReadOrIgnored(byte[] bytes) {
        String text = "lock\n" + new String(bytes, StandardCharsets.UTF_8) + "\n0";

        RefusalChecks.checkSame(
                "lock", WakeUpMessage.parse(text, "key", signed -> "0").name().value());
        RefusalChecks.checkSame(
                true, WakeUpMessage.parse(text, "key", signed -> "1").record() == null);
    }
}
