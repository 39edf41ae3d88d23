package io.locker.testsupport.sim.store;

import io.locker.api.LockName;
import io.locker.statemachine.ClaimId;
import io.locker.testsupport.sim.world.CheckedProperty;
import io.locker.testsupport.sim.world.EventScheduler;
import io.locker.testsupport.sim.world.Violation;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks, while all is well, that a lock which is free is granted and that the grant is told without waiting for
 * somebody to look by himself: that whoever has to know was woken.
 */
final class GrantDelayCheck {
    private final EventScheduler timeline;
    private final long bound;
    private final Map<String, Long> undoneSince = new TreeMap<>();
    private long from = Long.MAX_VALUE;

    GrantDelayCheck(EventScheduler timeline, long bound) {
        this.timeline = timeline;
        this.bound = bound;
    }

    /** All is well from some moment on. */
    void begin(long at) {
        from = at;
    }

    void changed(ObservedLockState book, long storeTime) {
        if (timeline.now() < from) {
            return;
        }
        inspect();
        if (book.callsForWrite(storeTime)) {
            undoneSince.putIfAbsent(book.name.value(), timeline.now());
        } else {
            undoneSince.remove(book.name.value());
        }
    }

    void inspect() {
        undoneSince.forEach((name, since) -> {
            if (timeline.now() - since > bound) {
                throw new Violation(
                        CheckedProperty.PROMPTNESS,
                        "A waiting claim could be granted, but no client has granted it. name=" + name + " since="
                                + since);
            }
        });
    }

    void told(LockName name, ClaimId claim, long grantedAt) {
        if (grantedAt >= from && timeline.now() - grantedAt > bound) {
            throw new Violation(
                    CheckedProperty.PROMPTNESS,
                    "A grant was reported late, although no fault is active. name=" + name + " claim=" + claim
                            + " granted="
                            + grantedAt);
        }
    }
}
