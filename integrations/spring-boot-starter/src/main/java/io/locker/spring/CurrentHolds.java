package io.locker.spring;

import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.internal.holding.RunningCalls;
import io.locker.spi.TimeSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The holds that threads have acquired through {@link Locked} or {@link LockedJob}. Inject this bean where a method
 * cannot have a parameter for its hold, such as one that is {@code @Scheduled}.
 */
public final class CurrentHolds {
    private final Map<Thread, List<ReentrantHold>> holds = new ConcurrentHashMap<>();
    private final RunningCalls runningCalls = new RunningCalls(TimeSource.system());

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
        ReentrantHold held = find(LockName.encode(name));
        if (held == null) {
            throw new IllegalStateException(
                    "The thread is not inside a @Locked method for this lock; no lock is acquired for a call on 'this',"
                            + " or if locker.enabled=false. name=" + name);
        }
        return held.hold();
    }

    private List<ReentrantHold> ofThisThread() {
        return holds.getOrDefault(Thread.currentThread(), List.of());
    }

    private @Nullable ReentrantHold find(LockName name) {
        return ofThisThread().stream()
                .filter(held -> held.hold().name().equals(name))
                .findAny()
                .orElse(null);
    }

    /** Enters the hold that this thread already has, or returns null. */
    @Nullable
    ReentrantHold reenter(LockRequest request) {
        ReentrantHold held = find(request.name());
        return held != null && held.enterAgain(request.locked().mode(), request.permits()) ? held : null;
    }

    /** Acquires a hold for this thread. */
    ReentrantHold acquire(LockRequest request) throws InterruptedException {
        return add(DeadlockWatch.acquire(request, ofThisThread()), request.permits());
    }

    /** Runs a body that can enter a hold which the caller has acquired, and will release. */
    @Nullable
    Object lend(Hold hold, JobMethod.Body body) throws Throwable {
        ReentrantHold held = add(hold, 0);
        try {
            return body.run();
        } finally {
            remove(Thread.currentThread(), held);
            held.call().close();
        }
    }

    private ReentrantHold add(Hold hold, int permits) {
        Thread thread = Thread.currentThread();
        ReentrantHold held =
                new ReentrantHold(hold, permits, runningCalls.begin(hold.name().value()), left -> remove(thread, left));
        holds.merge(
                thread,
                List.of(held),
                (earlier, added) ->
                        Stream.concat(earlier.stream(), added.stream()).toList());
        return held;
    }

    private void remove(Thread thread, ReentrantHold left) {
        holds.computeIfPresent(
                thread,
                (same, all) -> all.size() == 1
                        ? null
                        : all.stream().filter(held -> held != left).toList());
    }

    RunningCalls runningCalls() {
        return runningCalls;
    }
}
