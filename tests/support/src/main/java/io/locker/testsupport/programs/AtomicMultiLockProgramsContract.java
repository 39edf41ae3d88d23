package io.locker.testsupport.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.spi.Capability;
import io.locker.testkit.contract.LockSubject;
import org.junit.jupiter.api.Test;

/**
 * Generated programs on a backend that grants a multi-lock in one step. By default, its programs never nest a name that
 * a multi-lock uses. With {@code multiLocks=ordered} they nest any names, so the subject must have an address.
 */
public abstract class AtomicMultiLockProgramsContract extends GeneratedProgramsContract {

    /** Constructor for subclasses to call. */
    protected AtomicMultiLockProgramsContract() {}

    @Test
    final void withOrderedMultiLocksAProgramMayNestTheirNames() throws Exception {
        try (LockSubject subject = newSubject()) {
            String address = subject.address().orElseThrow();
            String ordered = address + (address.contains("?") ? "&" : "?") + "multiLocks=ordered";
            run(getClass().getSimpleName() + "/ordered", subject, options -> {
                Locker locker = Locker.open(ordered, options);
                assertThat(locker.capabilities().has(Capability.ATOMIC_MULTI)).isFalse();
                return locker;
            });
        }
    }
}
