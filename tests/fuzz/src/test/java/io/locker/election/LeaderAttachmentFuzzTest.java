package io.locker.election;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.locker.api.LockInfo.AttachedValue;
import io.locker.fuzz.RefusalChecks;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

/** What anybody may have attached to the lock of an election. */
@Tag("ci")
class LeaderAttachmentFuzzTest {
    static Stream<byte[]> notes() {
        return Stream.of(
                        "election/1 value 1838548192777216000\nhttp://10.0.0.7:8080",
                        "election/1 next 1\nnode-8",
                        "election/1 value 9999999999999999999\n",
                        "election/2 value 1\n",
                        "up to row 42")
                .map(text -> text.getBytes(StandardCharsets.UTF_8));
    }

    @MethodSource("notes")
    @FuzzTest
    void anyInputIsReadOrIgnored(byte[] bytes) {
        read(new String(bytes, StandardCharsets.UTF_8))
                .ifPresent(note -> RefusalChecks.checkSame(Optional.of(note), read(note.encode())));
    }

    private static Optional<LeaderAttachment> read(String text) {
        return LeaderAttachment.of(Optional.of(new AttachedValue(text, Duration.ZERO)));
    }
}
