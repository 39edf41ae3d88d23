package io.locker.wire;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.google.protobuf.InvalidProtocolBufferException;
import io.locker.wire.proto.Proto;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** The same mistake as in {@link BuggyCallFuzzTarget}, to be found in bytes. */
class BuggyCallBytesFuzzTarget {
    static Stream<byte[]> frames() {
        return CallBytesFuzzTest.frames();
    }

    @MethodSource("frames")
    @FuzzTest
    void anyInputSurvivesARoundTripOrIsRefused(byte[] frame) {
        try {
            Proto.Calls.parseFrom(frame)
                    .getCallsList()
                    .forEach(call -> WireChecks.call(call, BuggyCallFuzzTarget::forgetful));
        } catch (InvalidProtocolBufferException e) {
            // no frame
        }
    }
}
