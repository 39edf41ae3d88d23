package io.locker.test;

import io.locker.api.Hold;
import org.junit.jupiter.api.AfterEach;

/** The right lines that the guide shows beside wrong ones. They are compiled, and not run. */
record Snippets(TestLocker locks) {

    Hold standForAnotherProcess() {
        // region elsewhere
        Hold other = locks.holdElsewhere("orders/42");
        // endregion
        return other;
    }

    // region reset
    @AfterEach
    void reset() {
        locks.reset();
    }
    // endregion
}
