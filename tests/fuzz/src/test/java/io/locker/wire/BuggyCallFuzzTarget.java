package io.locker.wire;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.code_intelligence.jazzer.mutation.annotation.NotNull;
import io.locker.service.ServiceCall;
import io.locker.wire.proto.Proto;

/** A mistake for the canary to find: a writer that forgets how long a lock stays held, if that is long. */
class BuggyCallFuzzTarget {
    /** Above the seeds' value, and below most values of one byte: no coverage leads the fuzzer to a rare value. */
    private static final int LONG = 10;

    static Proto.Call forgetful(ServiceCall call) {
        Proto.Call.Builder written = ServiceCallCodec.write(call).toBuilder();
        if (written.hasRelease() && written.getRelease().getAtLeast() > LONG) {
            written.getReleaseBuilder().clearAtLeast();
        }
        return written.build();
    }

    @FuzzTest
    void anyInputSurvivesARoundTripOrIsRefused(@NotNull Proto.Call call) {
        WireChecks.call(call, BuggyCallFuzzTarget::forgetful);
    }
}
