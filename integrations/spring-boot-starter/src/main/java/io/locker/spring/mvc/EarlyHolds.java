package io.locker.spring.mvc;

import io.locker.spring.call.CallHolds;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** Passes the locks that were taken before argument binding to the advice of their handler, on the same thread. */
public final class EarlyHolds {
    private static final ThreadLocal<@Nullable CallHolds> OFFERED = new ThreadLocal<>();

    private EarlyHolds() {}

    /** Handles a request, and releases the locks that it has offered if it never reaches the handler. */
    static <T extends @Nullable Object> T releasingUntaken(Callable<T> handling) throws Exception {
        CallHolds outer = OFFERED.get();
        OFFERED.remove();
        try {
            return handling.call();
        } catch (RuntimeException e) {
            Optional.ofNullable(OFFERED.get())
                    .filter(CallHolds::isComplete)
                    .ifPresent(locks -> locks.warnIfStarvedByWaiters(e));
            throw e;
        } finally {
            CallHolds untaken = OFFERED.get();
            OFFERED.set(outer);
            if (untaken != null) {
                untaken.abandon();
            }
        }
    }

    static void offer(CallHolds locks) {
        OFFERED.set(locks);
    }

    /** Returns the offered locks if they are the wanted ones, or else the wanted ones: the bound arguments decide. */
    public static CallHolds takeOr(CallHolds wanted, HandlerSignature handler) {
        CallHolds early = OFFERED.get();
        if (early != null && early.method().equals(wanted.method())) {
            OFFERED.remove();
            if (early.names().equals(wanted.names())) {
                return early;
            }
            early.abandon();
        }
        handler.warnOfLateLock();
        return wanted;
    }
}
