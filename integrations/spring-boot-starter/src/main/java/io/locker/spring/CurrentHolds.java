package io.locker.spring;

import io.locker.api.Hold;
import io.locker.api.LockName;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The holds that threads have acquired through {@link Locked} or {@link LockedJob}. Inject this bean where a method
 * cannot have a parameter for its hold, such as one that is {@code @Scheduled}.
 */
public final class CurrentHolds {
    private final AtomicReference<@Nullable Function<LockName, Optional<Hold>>> lookup = new AtomicReference<>();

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
        return Optional.ofNullable(lookup.get())
                .flatMap(holds -> holds.apply(lock))
                .orElseThrow(() -> new IllegalStateException(
                        "The thread is not inside a @Locked method for this lock; no lock is acquired for a call on"
                                + " 'this', or if locker.enabled=false. A Mono or Flux must ask in the method's body,"
                                + " and not in an operator. name=" + name));
    }

    /**
     * Tells this bean where to find holds, unless it knows. Only the starter may call this method.
     *
     * @param offered finds the calling thread's hold of a lock
     * @return the function that this bean uses, which is the first that it was offered
     */
    @org.jetbrains.annotations.ApiStatus.Internal
    public Function<LockName, Optional<Hold>> connect(Function<LockName, Optional<Hold>> offered) {
        return Objects.requireNonNullElse(lookup.compareAndExchange(null, offered), offered);
    }
}
