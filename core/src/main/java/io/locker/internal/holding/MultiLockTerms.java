package io.locker.internal.holding;

import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.api.MultiHold;
import io.locker.api.MultiLock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * What an annotation may ask of a {@link MultiLock} beyond the public API.
 *
 * @param mode the mode of each lock; ignored for semaphores
 * @param permits the permits to take of each semaphore; zero for locks
 * @param limit the total number of permits of each semaphore; zero for locks
 * @param templates the template that observers see for a name, if it differs from that of the options
 * @param waits learns of each wait before its claim is sent, on the blocking caller's thread if there is one; it must
 *     not block
 */
public record MultiLockTerms(
        LockMode mode, int permits, int limit, Map<LockName, String> templates, Consumer<Wait> waits) {

    /** The terms of {@code Locker.all}. */
    public static final MultiLockTerms EXCLUSIVE = new MultiLockTerms(LockMode.EXCLUSIVE, 0, 0, Map.of(), wait -> {});

    /**
     * The wait for one of the names.
     *
     * @param held returns the holds of the smaller names, which only the multi-lock may release
     * @param busy completes like {@link PendingHold#waiting()}
     * @param ended completes before the multi-lock goes on; its stages must not block
     */
    public record Wait(
            LockName name, Supplier<List<Hold>> held, CompletableFuture<?> busy, CompletableFuture<?> ended) {}

    /** The trace of a caller, for which observers look on the thread that tells them of a claim. */
    @FunctionalInterface
    public interface Trace {
        /** Runs a step on this thread, in the trace. */
        <T> T call(Supplier<T> step);
    }

    /** The multi-lock of a client. */
    public interface Adjustable extends MultiLock {
        /** Returns a multi-lock of the same names on other terms. */
        Adjustable on(MultiLockTerms terms);

        /** Does what {@link #acquireAsync(AcquireOptions)} does, and runs each step in a trace. */
        CompletableFuture<MultiHold> acquireAsync(AcquireOptions options, Trace trace);
    }

    /** Returns a multi-lock that takes the names of a result of {@code Locker.all} on these terms. */
    public Adjustable applyTo(MultiLock lock) {
        return ((Adjustable) lock).on(this);
    }
}
