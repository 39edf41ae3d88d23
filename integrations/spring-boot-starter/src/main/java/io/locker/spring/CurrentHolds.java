package io.locker.spring;

import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.spring.hold.ReentrantHold;
import io.locker.spring.hold.ThreadHolds;
import io.locker.spring.reactive.RunningTasks;
import java.util.Optional;
import org.springframework.util.ClassUtils;

/**
 * The holds that threads have acquired through {@link Locked} or {@link LockedJob}. Inject this bean where a method
 * cannot have a parameter for its hold, such as one that is {@code @Scheduled}.
 */
public final class CurrentHolds {
    private static final boolean HAS_REACTOR =
            ClassUtils.isPresent("reactor.core.publisher.Flux", CurrentHolds.class.getClassLoader());

    private final ThreadHolds threads = new ThreadHolds();

    /** Creates the bean, with no holds. */
    public CurrentHolds() {}

    /**
     * Returns a hold of the calling thread. No I/O. A suspending function or a {@code Flow} can ask at any time. A
     * method that returns a {@code Mono} or a {@code Flux} must ask in its body, because its operators may run on any
     * thread.
     *
     * @param name the name of the lock, with its expressions evaluated
     * @return the hold; the annotation releases it
     * @throws IllegalStateException if this thread does not hold that lock through the annotation
     */
    public Hold get(String name) {
        LockName lock = LockName.encode(name);
        return Optional.ofNullable(threads.find(Thread.currentThread(), lock))
                .map(ReentrantHold::hold)
                .or(() -> HAS_REACTOR ? RunningTasks.holdOfThisThread(lock) : Optional.empty())
                .orElseThrow(() -> new IllegalStateException(
                        "The thread is not inside a @Locked method for this lock; no lock is acquired for a call on"
                                + " 'this', or if locker.enabled=false. A Mono or Flux must ask in the method's body,"
                                + " and not in an operator. name=" + name));
    }

    ThreadHolds threads() {
        return threads;
    }
}
