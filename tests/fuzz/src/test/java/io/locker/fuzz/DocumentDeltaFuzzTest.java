package io.locker.fuzz;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.locker.api.LockName;
import io.locker.spi.DocumentCache;
import io.locker.spi.LockRecord;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

/** What a store answers in place of a document that the client knows. */
@Tag("ci")
class DocumentDeltaFuzzTest {
    private static final LockName NAME = new LockName("lock");

    static Stream<byte[]> answers() {
        return Stream.of("=", "*locker 1\n", "+8 10 0 locker 1shared 2\n", "+999999999 1 0 ", "+0 999999999 0 ")
                .map(text -> text.getBytes(StandardCharsets.UTF_8));
    }

    @MethodSource("answers")
    @FuzzTest
    void anyDeltaIsAppliedOrIgnored(byte[] bytes) {
        DocumentCache cache = new DocumentCache(run -> "0", 0);
        for (String said : List.of(
                "locker 1\nwait ä/1 shared 1\nwait s/2 shared 2\n",
                new String(bytes, StandardCharsets.UTF_8),
                "+0 6 0 ")) {
            cache.resolve(NAME, cache.get(NAME), new LockRecord(7, 1, said, List.of(), 2))
                    .ifPresent(record -> RefusalChecks.checkSame(7L, record.revision()));
        }
    }
}
