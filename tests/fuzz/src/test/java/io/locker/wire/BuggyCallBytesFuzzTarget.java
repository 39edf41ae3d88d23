package io.locker.wire;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.google.protobuf.InvalidProtocolBufferException;
import io.locker.wire.proto.Proto;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** The same mistake as in {@link BuggyCallFuzzTarget}, to be found in bytes. */
class BuggyCallBytesFuzzTarget {
    /** Frames of other lengths would crowd the release out of the corpus, and make the search a matter of luck. */
    private static final int LENGTH = frames().findFirst().orElseThrow().length;

    static Stream<byte[]> frames() {
        return WireSeeds.calls().filter(calls -> calls.getCalls(0).hasRelease()).map(Proto.Calls::toByteArray);
    }

    @MethodSource("frames")
    @FuzzTest
    void anyInputSurvivesARoundTripOrIsRefused(byte[] frame) {
        if (frame.length != LENGTH) {
            return;
        }
        try {
            Proto.Calls.parseFrom(frame)
                    .getCallsList()
                    .forEach(call -> WireChecks.call(call, BuggyCallFuzzTarget::forgetful));
        } catch (InvalidProtocolBufferException e) {
            // no frame
        }
    }
}
