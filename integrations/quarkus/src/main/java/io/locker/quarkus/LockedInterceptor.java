package io.locker.quarkus;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.api.LockTimeoutException;
import io.locker.internal.framework.OwnTransaction;
import io.locker.internal.work.WorkRunner;
import io.locker.internal.work.WorkRunner.Verdict;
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
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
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

    /** The rest of a call, which runs under the given holds. */
    interface Rest {
        @Nullable
        Object run(List<CountedHold> holds) throws Exception;
    }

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
            return run(call, method, new OwnTransaction(), _ -> call.proceed());
        }
        return method.acquiresPerAttempt()
                ? chain.proceed(call, attempt -> run(attempt, method, new OwnTransaction(), _ -> attempt.proceed()))
                : runAttemptsUnderOneHold(call, method, chain);
    }

    /** Keeps the first holds that an attempt gets, so that the later attempts enter them like nested calls. */
    private @Nullable Object runAttemptsUnderOneHold(
            InvocationContext call, LockedMethod method, InterceptorChain chain) throws Exception {
        List<CountedHold> kept = new ArrayList<>();
        OwnTransaction own = new OwnTransaction();
        try {
            return chain.proceed(
                    call,
                    attempt -> run(attempt, method, own, holds -> {
                        if (kept.isEmpty()) {
                            holds.stream().filter(hold -> hold.users().enter()).forEach(kept::add);
                            kept.forEach(current::add);
                        }
                        return attempt.proceed();
                    }));
        } finally {
            kept.forEach(current::remove);
            CountedHold.leave(kept);
        }
    }

    static void refuseEventLoop(LockedMethod method) {
        if (Thread.currentThread().getName().startsWith(EVENT_LOOP_PREFIX)) {
            throw new IllegalStateException(
                    "A @Locked method would block the event loop; add @Blocking to its caller. method=" + method);
        }
    }

    /** Runs the rest of a call under the method's locks. */
    @Nullable
    Object run(InvocationContext call, LockedMethod method, OwnTransaction own, Rest rest) throws Exception {
        Locked locked = method.annotation();
        SortedMap<LockName, String> locks = method.locksOf(call.getParameters());
        boolean joins = transaction.isActive() && !runsOutsideCallersTransaction(call);
        if (locked.guard()) {
            guard.prepare(locked.dataSource());
        }
        long start = System.nanoTime();
        List<CountedHold> holds;
        try {
            holds = enter(method, locks, joins);
        } catch (LockTimeoutException busy) {
            if (locked.onBusy() == OnBusy.SKIP) {
                return method.emptyResult();
            }
            throw busy;
        }
        List<Hold> plain = List.copyOf(holds);
        Object callers = transaction.key();
        own.workFollows();
        GuardInterceptor.schedule(call, inner -> {
            if (locked.guard()) {
                guard.check(locked.dataSource(), plain, method.waitTimeLeft(start));
            }
            try {
                return WorkRunner.<@Nullable Object, Exception>run(plain, locked.interruptOnLoss(), inner::proceed);
            } finally {
                transaction.observeCommit(callers, own, plain, locked.guard());
            }
        });
        return runAndLeave(rest, method, holds, joins, own);
    }

    private static boolean runsOutsideCallersTransaction(InvocationContext call) {
        Transactional transactional = call.getInterceptorBinding(Transactional.class);
        return transactional != null
                && (transactional.value() == TxType.REQUIRES_NEW || transactional.value() == TxType.NOT_SUPPORTED);
    }

    /**
     * Enters the holds of an outer call or of the caller's transaction, and acquires the other locks together. Returns
     * the holds in the order of their names, or else has entered none.
     */
    private List<CountedHold> enter(LockedMethod method, SortedMap<LockName, String> locks, boolean joins) {
        List<CountedHold> entered = new ArrayList<>();
        SortedMap<LockName, String> lacking = new TreeMap<>();
        try {
            locks.forEach((name, template) -> reenter(name, method.annotation().mode())
                    .ifPresentOrElse(entered::add, () -> lacking.put(name, template)));
            if (!lacking.isEmpty()) {
                entered.addAll(acquire(method, lacking, joins));
            }
        } catch (RuntimeException | Error e) {
            CountedHold.leave(entered);
            throw e;
        }
        entered.sort(Comparator.comparing(CountedHold::name));
        return entered;
    }

    private Optional<CountedHold> reenter(LockName name, LockMode mode) {
        Optional<CountedHold> held = current.find(name).or(() -> transaction.find(name));
        held.ifPresent(hold -> hold.users().checkMode(mode));
        return held.filter(hold -> hold.users().enter());
    }

    private List<CountedHold> acquire(LockedMethod method, SortedMap<LockName, String> locks, boolean joins) {
        if (joins && !method.annotation().joinTransaction()) {
            throw new IllegalStateException(
                    "The caller's transaction began before the lock, so it may have read stale data; put @Locked on"
                            + " the method that begins it, use REQUIRES_NEW, or set joinTransaction = true. method="
                            + method);
        }
        if (joins) {
            transaction.warnOfOlderTransaction(method);
        }
        return method.acquire(locker.get(), locks).stream()
                .map(hold -> new CountedHold(
                        hold, current.runningCalls().begin(hold.name().value())))
                .toList();
    }

    private @Nullable Object runAndLeave(
            Rest rest, LockedMethod method, List<CountedHold> holds, boolean joins, OwnTransaction own)
            throws Exception {
        Object result = null;
        Exception failure = null;
        Verdict check;
        holds.forEach(current::add);
        try {
            if (joins) {
                transaction.join(holds);
            }
            holds.forEach(Hold::check);
            result = current.inside(method).<@Nullable Object, Exception>call(() -> rest.run(holds));
            method.checkResult(result);
        } catch (Exception e) {
            failure = e;
        } finally {
            holds.forEach(current::remove);
            check = Verdict.atEndOfWork(holds);
            CountedHold.leave(holds);
        }
        if (own.failureOf(check, result, failure).orElse(null) instanceof Exception thrown) {
            throw thrown;
        }
        return result;
    }
}
