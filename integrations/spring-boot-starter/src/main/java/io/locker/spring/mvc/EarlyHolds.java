package io.locker.spring.mvc;

import io.locker.spring.call.CallHolds;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Passes the locks that were taken before argument binding to the advice of their handler, on the same thread. */
public final class EarlyHolds {
    private final Map<Thread, CallHolds> offered = new ConcurrentHashMap<>();

    /** Offers locks while a request is handled, and releases them if it never reaches the handler. */
    <T extends @Nullable Object> T offer(CallHolds locks, Callable<T> handling) throws Exception {
        CallHolds outer = offered.put(Thread.currentThread(), locks);
        try {
            return handling.call();
        } catch (RuntimeException e) {
            if (locks.isComplete()) {
                locks.warnIfStarvedByWaiters(e);
            }
            throw e;
        } finally {
            boolean untaken = offered.remove(Thread.currentThread(), locks);
            if (outer != null) {
                offered.put(Thread.currentThread(), outer);
            }
            if (untaken) {
                locks.abandon();
            }
        }
    }

    /** Returns the offered locks if they are the wanted ones, or else the wanted ones: the bound arguments decide. */
    public CallHolds takeOr(CallHolds wanted, HandlerSignature handler) {
        CallHolds early = offered.get(Thread.currentThread());
        if (early != null && early.method().equals(wanted.method())) {
            offered.remove(Thread.currentThread());
            if (early.names().equals(wanted.names())) {
                return early;
            }
            early.abandon();
        }
        handler.warnOfLateLock();
        return wanted;
    }
}
