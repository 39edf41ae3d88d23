package io.locker.quarkus;

import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.internal.holding.HoldsByOwner;
import io.locker.internal.holding.RunningCalls;
import io.locker.spi.TimeSource;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;

/**
 * The holds of the {@link Locked} methods that a thread is running. Inject this bean to read a fencing token, or to
 * check a hold during long work. The annotation releases the holds; closing one has no effect.
 */
@Singleton
public final class CurrentHolds {
    private final HoldsByOwner<CountedHold> holds = new HoldsByOwner<>(CountedHold::name);
    private final RunningCalls runningCalls = new RunningCalls(TimeSource.system());

    /** Whether the innermost method names its locks with {@link Locked#all()}. */
    private final ScopedValue<Boolean> hasSeveral = ScopedValue.newInstance();

    CurrentHolds() {}

    /**
     * Returns the hold of the calling thread's innermost {@link Locked} method. No I/O.
     *
     * @return the hold
     * @throws IllegalStateException if the thread is not inside such a method, or that has {@link Locked#all()}
     */
    public Hold get() {
        if (hasSeveral.orElse(false)) {
            throw new IllegalStateException("The @Locked method has several locks; pass the name of one to get.");
        }
        return all().stream()
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("The thread is not inside a @Locked method."));
    }

    /**
     * Returns the calling thread's hold of a lock. No I/O.
     *
     * @param name the name of the lock, with its placeholders replaced
     * @return the hold
     * @throws IllegalStateException if the thread is not inside a {@link Locked} method for that lock
     */
    public Hold get(String name) {
        return find(LockName.encode(name))
                .orElseThrow(() -> new IllegalStateException(
                        "The thread is not inside a @Locked method for this lock. name=" + name));
    }

    List<CountedHold> all() {
        return holds.of(Thread.currentThread());
    }

    Optional<CountedHold> find(LockName name) {
        return holds.named(Thread.currentThread(), name).stream().findFirst();
    }

    void add(CountedHold hold) {
        holds.addFirst(Thread.currentThread(), hold);
    }

    void remove(CountedHold hold) {
        holds.remove(Thread.currentThread(), hold);
    }

    /** Returns the binding under which a method runs. */
    ScopedValue.Carrier inside(LockedMethod method) {
        return ScopedValue.where(hasSeveral, method.hasSeveralLocks());
    }

    RunningCalls runningCalls() {
        return runningCalls;
    }
}
