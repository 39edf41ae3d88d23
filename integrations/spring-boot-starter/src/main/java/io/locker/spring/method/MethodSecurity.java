package io.locker.spring.method;

import io.locker.api.LockTimeoutException;
import io.locker.spring.Locked;
import io.locker.spring.OnBusy;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.support.AopUtils;

/**
 * Keeps a caller whom Spring Security denies from getting anything out of a {@link Locked} method. Its advice runs
 * inside the lock, because a rule may load the protected data. This class loads without Spring Security.
 */
public final class MethodSecurity {
    private static final String PERMITTED = MethodSecurity.class.getName();

    private MethodSecurity() {}

    /** Notes, for all copies of a call, that it has passed the checks that precede its method. */
    public static void notePermitted(MethodInvocation call) {
        ((ProxyMethodInvocation) call).setUserAttribute(PERMITTED, true);
    }

    /** Returns whether Spring Security has kept the method from running. */
    public static boolean hasDenied(ProxyMethodInvocation call, Throwable failure) {
        return call.getUserAttribute(PERMITTED) == null && belongsToSpringSecurity(failure);
    }

    /**
     * Runs only the security advice of a call that is about to fall back. A permitted call fails with {@code busy} in
     * place of running the method, so rules about the result do not apply.
     *
     * @return the application's answer to a denial, or the publisher of a reactive check
     */
    public static @Nullable Object checkBeforeFallback(
            ProxyMethodInvocation call, Locked locked, LockTimeoutException busy) throws Throwable {
        if (locked.onBusy() != OnBusy.FALLBACK) {
            throw busy;
        }
        Class<?> beanClass = AopUtils.getTargetClass(call.getProxy());
        List<MethodInterceptor> checks = Stream.of(((Advised) call.getProxy()).getAdvisors())
                .filter(advisor -> belongsToSpringSecurity(advisor.getAdvice()))
                .filter(advisor -> !(advisor instanceof PointcutAdvisor selective)
                        || selective.getPointcut().getMethodMatcher().matches(call.getMethod(), beanClass))
                .map(advisor -> (MethodInterceptor) advisor.getAdvice())
                .toList();
        return new Checks(call, checks, busy).proceed();
    }

    /** Returns whether the class of an advice or an exception is, or extends, one of Spring Security's. */
    private static boolean belongsToSpringSecurity(Object object) {
        return Stream.<Class<?>>iterate(object.getClass(), Objects::nonNull, Class::getSuperclass)
                .anyMatch(type -> type.getName().startsWith("org.springframework.security."));
    }

    private record Checks(MethodInvocation call, List<MethodInterceptor> remaining, LockTimeoutException busy)
            implements MethodInvocation {
        @Override
        public @Nullable Object proceed() throws Throwable {
            if (remaining.isEmpty()) {
                throw busy;
            }
            return remaining.getFirst().invoke(new Checks(call, remaining.subList(1, remaining.size()), busy));
        }

        @Override
        public Method getMethod() {
            return call.getMethod();
        }

        @Override
        public Method getStaticPart() {
            return call.getMethod();
        }

        @Override
        public Object[] getArguments() {
            return call.getArguments();
        }

        @Override
        public @Nullable Object getThis() {
            return call.getThis();
        }
    }
}
