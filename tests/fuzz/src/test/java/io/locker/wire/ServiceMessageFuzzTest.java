package io.locker.wire;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.code_intelligence.jazzer.mutation.annotation.NotNull;
import io.locker.wire.proto.Proto;
import org.junit.jupiter.api.Tag;

/** A client reads any word that a server can put into a message. */
@Tag("ci")
class ServiceMessageFuzzTest {
    @FuzzTest
    void anyInputSurvivesARoundTripOrIsRefused(@NotNull Proto.Word word) {
        WireChecks.word(word, ServiceMessageCodec::write);
    }
}
