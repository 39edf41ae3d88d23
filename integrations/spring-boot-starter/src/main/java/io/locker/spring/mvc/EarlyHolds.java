package io.locker.spring.mvc;

import io.locker.api.LockName;
import io.locker.spring.call.CallHolds;
import io.locker.spring.method.LockedMethod;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

/** Passes the locks that were taken before argument binding to the advice of their handler, on the same thread. */
public final class EarlyHolds {
    private static final ThreadLocal<@Nullable Offer> OFFERED = new ThreadLocal<>();

    private EarlyHolds() {}

    private sealed interface Offer {
        LockedMethod method();
    }

    private record Locks(CallHolds holds, Runnable onNameChange) implements Offer {
        @Override
        public LockedMethod method() {
            return holds.method();
        }
    }

    private record NoName(LockedMethod method, Exception why, BooleanSupplier followsBinding) implements Offer {}

    /** Handles a request, and releases the locks that it has offered if it never reaches the handler. */
    static <T extends @Nullable Object> T releasingUntaken(Callable<T> handling) throws Exception {
        Offer outer = OFFERED.get();
        OFFERED.remove();
        try {
            return handling.call();
        } catch (RuntimeException e) {
            if (OFFERED.get() instanceof Locks locks && locks.holds.isComplete()) {
                locks.holds.warnIfStarvedByWaiters(e);
            }
            throw e;
        } finally {
            Offer untaken = OFFERED.get();
            OFFERED.set(outer);
            if (untaken instanceof Locks locks) {
                locks.holds.abandon();
            }
        }
    }

    static void offer(CallHolds locks, Runnable onNameChange) {
        OFFERED.set(new Locks(locks, onNameChange));
    }

    /**
     * Notes that the binding runs without a lock, because the request has given no name.
     *
     * @param followsBinding says after the binding whether this handler is one of those that lock late, with a warning
     */
    static void offerNoName(LockedMethod method, Exception why, BooleanSupplier followsBinding) {
        OFFERED.set(new NoName(method, why, followsBinding));
    }

    /**
     * Returns the locks that were offered to this method, or else the wanted ones.
     *
     * @throws IllegalStateException if the binding has changed the name, and so has run without the wanted locks
     */
    public static CallHolds takeOr(CallHolds wanted, HandlerSignature handler) {
        Offer early = OFFERED.get();
        if (early != null && early.method().equals(wanted.method())) {
            OFFERED.remove();
            switch (early) {
                case Locks locks
                when locks.holds.names().equals(wanted.names()) -> {
                    return locks.holds;
                }
                case Locks(CallHolds holds, Runnable onNameChange) -> {
                    onNameChange.run();
                    holds.abandon();
                    throw nameChanged(holds.names(), wanted, null);
                }
                case NoName none
                when !none.followsBinding.getAsBoolean() -> throw nameChanged(List.of(), wanted, none.why);
                case NoName _ -> {}
            }
        }
        handler.warnOfLateLock();
        return wanted;
    }

    private static IllegalStateException nameChanged(
            List<LockName> before, CallHolds wanted, @Nullable Exception cause) {
        return new IllegalStateException(
                "The name of the handler's lock differs before and after binding, so the binding has run without that"
                        + " lock. Send the name only in the path, the query or a header, or load the protected data"
                        + " inside the method and set timing = AFTER_BINDING. method="
                        + ClassUtils.getQualifiedMethodName(wanted.method().method())
                        + " before=" + before + " after=" + wanted.names(),
                cause);
    }
}
