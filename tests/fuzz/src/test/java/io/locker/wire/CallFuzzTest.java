package io.locker.wire;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.code_intelligence.jazzer.mutation.annotation.NotNull;
import io.locker.wire.proto.Proto;
import org.junit.jupiter.api.Tag;

/**
 * A server reads any call that a client can put into a message.
 *
 * <p>Messages are fuzzed both as bytes and as Protobuf fields. Fuzzing the fields reaches deeper into the code, but its
 * saved inputs do not survive a change of the schema.
 */
@Tag("ci")
class CallFuzzTest {
    @FuzzTest
    void anyInputSurvivesARoundTripOrIsRefused(@NotNull Proto.Call call) {
        WireChecks.call(call, ServiceCallCodec::write);
    }
}
