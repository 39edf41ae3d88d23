package io.locker.spring;

import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.spring.hold.ReentrantHold;
import io.locker.spring.hold.ThreadHolds;

/**
 * The holds that threads have acquired through {@link Locked} or {@link LockedJob}. Inject this bean where a method
 * cannot have a parameter for its hold, such as one that is {@code @Scheduled}.
 */
public final class CurrentHolds {
    private final ThreadHolds threads = new ThreadHolds();

    /** Creates the bean, with no holds. */
    public CurrentHolds() {}

    /**
     * Returns a hold of the calling thread. No I/O.
     *
     * @param name the name of the lock, with its expressions evaluated
     * @return the hold; the annotation releases it
     * @throws IllegalStateException if this thread does not hold that lock through the annotation
     */
    public Hold get(String name) {
        ReentrantHold held = threads.find(LockName.encode(name));
        if (held == null) {
            throw new IllegalStateException(
                    "The thread is not inside a @Locked method for this lock; no lock is acquired for a call on 'this',"
                            + " or if locker.enabled=false. name=" + name);
        }
        return held.hold();
    }

    ThreadHolds threads() {
        return threads;
    }
}
