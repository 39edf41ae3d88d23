package io.locker.statemachine;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** A mistake for the canary to find: a writer that forgets which hold becomes exclusive. */
class BuggyDocumentFuzzTarget {
    /** The second document is refused, because s/5 holds nothing. The fuzzer has to find the valid upgrade. */
    static Stream<byte[]> documents() {
        String valid = "locker 1\ndrawn 9\nhold s/4 update token=3072 since=17\nwait s/5 exclusive 9\n";
        return Stream.of(valid, valid + "upgrade s/5\n").map(text -> text.getBytes(StandardCharsets.UTF_8));
    }

    @MethodSource("documents")
    @FuzzTest
    void anyInputIsReadOrRefused(byte[] bytes) {
        DocumentChecks.document(
                new String(bytes, StandardCharsets.UTF_8),
                lock -> LockDocumentCodec.encode(lock).replaceAll("upgrade .*\n", ""));
    }
}
