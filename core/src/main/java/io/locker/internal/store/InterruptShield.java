package io.locker.internal.store;

import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.concurrent.Futures;
import java.lang.reflect.Method;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Protects I/O that serves other callers from an interrupt of the current thread. Interrupting a virtual thread closes
 * the socket on which it is blocked, whereas a platform thread stays blocked.
 */
final class InterruptShield {
    /** Null before Java 19. */
    private static final @Nullable Method IS_VIRTUAL = findIsVirtual();

    private InterruptShield() {}

    /** Runs a call on this thread, or on a new platform thread if this one is virtual. An interrupt stays pending. */
    static <T> T call(String threadName, Supplier<T> call) {
        if (!isVirtual()) {
            return call.get();
        }
        return Futures.join(CompletableFuture.supplyAsync(call, task -> DaemonThreads.start(threadName, task)));
    }

    private static boolean isVirtual() {
        try {
            return IS_VIRTUAL != null && (Boolean) IS_VIRTUAL.invoke(Thread.currentThread());
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("Thread.isVirtual could not be called.", e);
        }
    }

    private static @Nullable Method findIsVirtual() {
        try {
            return Thread.class.getMethod("isVirtual");
        } catch (NoSuchMethodException e) {
            return null;
        }
    }
}
