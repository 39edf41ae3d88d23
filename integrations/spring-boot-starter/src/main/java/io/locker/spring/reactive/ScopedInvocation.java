package io.locker.spring.reactive;

import io.locker.spring.call.CallStyle;
import io.locker.spring.method.LockedMethod;
import io.locker.spring.method.ReturnKind;
import java.util.List;
import java.util.Objects;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.DefaultAdvisorChainFactory;
import org.springframework.aop.framework.ReflectiveMethodInvocation;
import org.springframework.aop.interceptor.ExposeInvocationInterceptor;

/**
 * The rest of a call for one subscription, which carries its scope through all inner advice. The subscriber's context
 * cannot, because a cache subscribes without it. Nor can an attribute, which all copies of an invocation share.
 */
final class ScopedInvocation extends ReflectiveMethodInvocation {
    private final LockedMethod locked;
    private final ProxyMethodInvocation call;
    private final HoldScope scope;

    ScopedInvocation(LockedMethod locked, ProxyMethodInvocation call, HoldScope scope) {
        super(
                call.getProxy(),
                call.getThis(),
                call.getMethod(),
                call.getArguments().clone(),
                targetClassOf(call),
                innerAdviceOf(call));
        this.locked = locked;
        this.call = call;
        this.scope = scope;
        locked.passHolds(getArguments(), scope.plainHolds());
        if (locked.isSuspending()) {
            Coroutines.countIn(getArguments(), scope);
        }
    }

    private static @Nullable Class<?> targetClassOf(MethodInvocation call) {
        return call.getThis() == null ? null : call.getThis().getClass();
    }

    private static List<Object> innerAdviceOf(ProxyMethodInvocation call) {
        List<Object> all = DefaultAdvisorChainFactory.INSTANCE.getInterceptorsAndDynamicInterceptionAdvice(
                (Advised) call.getProxy(), call.getMethod(), targetClassOf(call));
        return all.subList(all.indexOf(call.getUserAttribute(CallStyle.ADVICE)) + 1, all.size());
    }

    HoldScope scope() {
        return scope;
    }

    @Override
    public @Nullable Object getUserAttribute(String key) {
        return call.getUserAttribute(key);
    }

    @Override
    public void setUserAttribute(String key, @Nullable Object value) {
        call.setUserAttribute(key, value);
    }

    /** Goes on with a copy, so that advice which proceeds again, as a retried transaction does, skips no other. */
    @Override
    public @Nullable Object proceed() throws Throwable {
        return ((ScopedInvocation) invocableClone(getArguments())).advance();
    }

    private @Nullable Object advance() throws Throwable {
        return super.proceed();
    }

    /** Proceeds on a thread that has not passed the outer advice. Aspects look for the invocation on the thread. */
    @Nullable
    Object resume() throws Throwable {
        return ExposeInvocationInterceptor.INSTANCE.invoke(this);
    }

    @Override
    protected @Nullable Object invokeJoinpoint() throws Throwable {
        return locked.isSuspending() && locked.returnKind() == ReturnKind.FLUX
                ? Flows.invokeSuspending(getMethod(), Objects.requireNonNull(getThis()), getArguments())
                : super.invokeJoinpoint();
    }
}
