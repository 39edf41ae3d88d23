package io.locker.spring.call;

import io.locker.spring.transaction.TransactionGuard;
import java.util.function.Function;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;

/** How the calls of one method take their locks, and when their work is over. It is chosen once for each method. */
public interface CallStyle {
    /** The attribute of an invocation that holds the advice from which {@link #call} was called. */
    String ADVICE = CallStyle.class.getName();

    /** Runs the rest of a call under its locks, or returns what will do so. */
    @Nullable
    Object call(ProxyMethodInvocation call) throws Throwable;

    /** Continues a call just outside the method's {@code @Transactional}. */
    default @Nullable Object beforeTransaction(MethodInvocation inner) throws Throwable {
        return BlockingCall.beforeTransaction(inner);
    }

    /** Continues a call just inside the method's {@code @Transactional}. */
    default @Nullable Object afterTransactionBegan(MethodInvocation inner) throws Throwable {
        return BlockingCall.afterTransactionBegan(inner);
    }

    /** Continues a call inside all other advice. */
    default @Nullable Object beforeMethod(MethodInvocation inner, TransactionGuard guard) throws Throwable {
        return BlockingCall.joinTransaction(inner, guard);
    }

    /** Returns the style of a method whose work is over when it returns. */
    static CallStyle blocking(Function<ProxyMethodInvocation, CallHolds> locks) {
        return call -> new BlockingCall(call, locks.apply(call)).run();
    }

    /** Returns the style of a method whose work is over when its future completes. */
    static CallStyle future(Function<ProxyMethodInvocation, CallHolds> locks) {
        return call -> new BlockingCall(call, locks.apply(call)).runForFuture();
    }
}
