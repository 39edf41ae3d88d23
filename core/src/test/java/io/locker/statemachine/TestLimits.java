package io.locker.statemachine;

import io.locker.statemachine.StateMachineLimits.SessionLimits;
import io.locker.statemachine.StateMachineLimits.SizeLimits;

/** Creates limits that differ from the defaults in one part. */
final class TestLimits {
    private static final StateMachineLimits DEFAULTS = StateMachineLimits.defaults();

    private TestLimits() {}

    static StateMachineLimits ofSession(int claims, int replies) {
        SessionLimits session = new SessionLimits(claims, replies);
        return new StateMachineLimits(DEFAULTS.lock(), session, DEFAULTS.table(), DEFAULTS.sizes());
    }

    static StateMachineLimits ofSizes(int payload, int text, int names) {
        SizeLimits sizes = new SizeLimits(payload, text, names);
        return new StateMachineLimits(DEFAULTS.lock(), DEFAULTS.session(), DEFAULTS.table(), sizes);
    }
}
