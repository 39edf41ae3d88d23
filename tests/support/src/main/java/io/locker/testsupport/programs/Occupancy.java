package io.locker.testsupport.programs;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.api.LockMode;
import java.util.ArrayList;
import java.util.List;

/** The callers that use one name. A caller enters after its grant, and leaves before its release. */
final class Occupancy {
    private final String name;

    @GuardedBy("this")
    private final List<LockMode> modes = new ArrayList<>();

    @GuardedBy("this")
    private int permitsInUse;

    /** A caller has entered beside one that excludes it. */
    static final class Conflict extends AssertionError {
        private static final long serialVersionUID = 1L;

        Conflict(String fields) {
            super("The hold conflicts with another one. " + fields);
        }
    }

    Occupancy(String name) {
        this.name = name;
    }

    /** Enters with some permits of a semaphore, or else in a mode. */
    synchronized void enter(LockMode mode, int permits) {
        boolean conflicts = permits > 0
                ? permitsInUse + permits > Step.PERMITS
                : modes.stream().anyMatch(mode::conflictsWith);
        if (conflicts) {
            throw new Conflict("name=" + name + " mode=" + mode + " others=" + modes + " permits=" + permits
                    + " permitsInUse=" + permitsInUse);
        }
        modes.add(mode);
        permitsInUse += permits;
    }

    synchronized void leave(LockMode mode, int permits) {
        modes.remove(mode);
        permitsInUse -= permits;
    }

    synchronized void convert(LockMode from, LockMode to) {
        leave(from, 0);
        enter(to, 0);
    }
}
