package io.locker.quarkus;

import io.locker.Locker;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.api.LockTimeoutException;
import io.locker.internal.framework.LockedRules;
import io.locker.internal.holding.InterruptOnLoss;
import io.locker.internal.holding.LossCheck;
import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.inject.Provider;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link Locked}. It takes the lock after the security checks of Quarkus, fault tolerance and validation,
 * and before {@code @Transactional}.
 */
@Locked("")
@Interceptor
@Priority(Interceptor.Priority.PLATFORM_BEFORE + 190)
final class LockedInterceptor {
    // Going by the thread's name avoids a dependency on Vert.x.
    private static final String EVENT_LOOP_PREFIX = "vert.x-eventloop-thread";

    /** The container creates an interceptor for each bean instance, so a method has only one annotation. */
    private final Map<Method, LockedMethod> methods = new ConcurrentHashMap<>();

    private final Map<Method, Optional<InterceptorChain>> chains = new ConcurrentHashMap<>();
    private final Provider<Locker> locker;
    private final Settings settings;
    private final CurrentHolds current;
    private final TransactionHolds transaction;
    private final TransactionGuard guard;

    @Inject
    LockedInterceptor(
            Provider<Locker> locker,
            Settings settings,
            CurrentHolds current,
            TransactionHolds transaction,
            TransactionGuard guard) {
        this.guard = guard;
        this.locker = locker;
        this.settings = settings;
        this.current = current;
        this.transaction = transaction;
    }

    @AroundInvoke
    @Nullable
    Object intercept(InvocationContext call) throws Exception {
        LockedMethod method = methods.computeIfAbsent(
                call.getMethod(),
                called -> new LockedMethod(called, call.getInterceptorBinding(Locked.class), settings.waitTime()));
        refuseEventLoop(method);
        InterceptorChain chain = chains.computeIfAbsent(call.getMethod(), same -> InterceptorChain.after(this, call))
                .orElse(null);
        if (chain == null) {
            return run(call, method);
        }
        return method.acquiresPerAttempt()
                ? chain.proceed(call, attempt -> run(attempt, method))
                : runAttemptsUnderOneHold(call, method, chain);
    }

    /** Keeps the first hold that an attempt gets, so that the later attempts enter it like nested calls. */
    private @Nullable Object runAttemptsUnderOneHold(
            InvocationContext call, LockedMethod method, InterceptorChain chain) throws Exception {
        List<CountedHold> kept = new ArrayList<>();
        try {
            return chain.proceed(
                    call,
                    attempt -> run(attempt, method, () -> {
                        CountedHold hold = current.all().get(0);
                        if (kept.isEmpty() && hold.enter()) {
                            kept.add(hold);
                            current.add(hold);
                        }
                        return proceed(attempt, method);
                    }));
        } finally {
            for (CountedHold hold : kept) {
                current.remove(hold);
                hold.leave();
            }
        }
    }

    static void refuseEventLoop(LockedMethod method) {
        if (Thread.currentThread().getName().startsWith(EVENT_LOOP_PREFIX)) {
            throw new IllegalStateException(
                    "A @Locked method would block the event loop; add @Blocking to its caller. method=" + method);
        }
    }

    /** Runs the method under its lock. */
    @Nullable
    Object run(InvocationContext call, LockedMethod method) throws Exception {
        return run(call, method, () -> proceed(call, method));
    }

    /** Runs the method, whose lock the thread has just entered. */
    @Nullable
    Object proceed(InvocationContext call, LockedMethod method) throws Exception {
        return method.annotation().interruptOnLoss()
                ? InterruptOnLoss.run(List.of(current.get()), call::proceed)
                : call.proceed();
    }

    /** Runs the rest of a call under the method's lock. */
    @Nullable
    Object run(InvocationContext call, LockedMethod method, Callable<@Nullable Object> rest) throws Exception {
        LockName name = method.lockName(call.getParameters());
        boolean joins = transaction.isActive() && !runsOutsideCallersTransaction(call);
        if (method.annotation().guard()) {
            guard.prepare(method.annotation().dataSource());
        }
        long start = System.nanoTime();
        CountedHold hold;
        try {
            hold = enter(method, name, joins);
        } catch (LockTimeoutException busy) {
            if (method.annotation().onBusy() == OnBusy.SKIP) {
                return method.emptyResult();
            }
            throw busy;
        }
        if (method.annotation().guard()) {
            GuardInterceptor.schedule(
                    call,
                    () -> guard.check(method.annotation().dataSource(), List.of(hold), method.waitTimeLeft(start)));
        }
        return runAndLeave(rest, method, hold, joins);
    }

    private static boolean runsOutsideCallersTransaction(InvocationContext call) {
        Transactional transactional = call.getInterceptorBinding(Transactional.class);
        return transactional != null
                && (transactional.value() == TxType.REQUIRES_NEW || transactional.value() == TxType.NOT_SUPPORTED);
    }

    /** Enters the hold of an outer call or of the caller's transaction, or else acquires one. */
    private CountedHold enter(LockedMethod method, LockName name, boolean joins) {
        Optional<CountedHold> held = current.find(name).or(() -> transaction.find(name));
        if (held.isPresent()) {
            checkMode(held.get(), method.annotation().mode());
            if (held.get().enter()) {
                return held.get();
            }
        }
        if (joins && !method.annotation().joinTransaction()) {
            throw new IllegalStateException(
                    "The caller's transaction began before the lock, so it may have read stale data; put @Locked on"
                            + " the method that begins it, use REQUIRES_NEW, or set joinTransaction = true. method="
                            + method);
        }
        if (joins) {
            transaction.warnOfOlderTransaction(method);
        }
        return new CountedHold(
                method.acquire(locker.get(), name), current.runningCalls().begin(name.value()));
    }

    private static void checkMode(CountedHold held, LockMode wanted) {
        if (LockedRules.isWeaker(held.mode(), wanted)) {
            throw new IllegalStateException(
                    "The caller already holds the lock in a weaker mode, so waiting would deadlock. name=" + held.name()
                            + " held=" + held.mode() + " wanted=" + wanted);
        }
    }

    private @Nullable Object runAndLeave(
            Callable<@Nullable Object> rest, LockedMethod method, CountedHold hold, boolean joins) throws Exception {
        Object result = null;
        Exception failure = null;
        LossCheck check;
        current.add(hold);
        try {
            if (joins) {
                transaction.join(hold);
            }
            hold.check();
            result = rest.call();
            method.checkResult(result);
        } catch (Exception e) {
            failure = e;
        } finally {
            current.remove(hold);
            check = LossCheck.atEndOfWork(List.of(hold));
            hold.leave();
        }
        if (check.failureOf(result, failure).orElse(null) instanceof Exception thrown) {
            throw thrown;
        }
        return result;
    }
}
