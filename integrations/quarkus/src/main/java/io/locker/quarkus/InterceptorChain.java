package io.locker.quarkus;

import jakarta.enterprise.inject.spi.InterceptionType;
import jakarta.enterprise.inject.spi.Interceptor;
import jakarta.interceptor.InvocationContext;
import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The interceptors that follow Locker's on one method, with fault tolerance and validation moved ahead of the lock.
 *
 * <p>No priority gives that order: the lock must precede {@code @Transactional}, and Quarkus runs those two inside the
 * transaction. Changing their priorities would affect methods without a lock. So this class reads the chain from
 * private fields of ArC, the container of Quarkus, and calls its members itself.
 *
 * <p>If the fields are missing, Locker refuses a method that has fault tolerance or validation.
 */
final class InterceptorChain {
    private static final Set<String> AHEAD_OF_LOCK = Set.of(
            "io.smallrye.faulttolerance.FaultToleranceBinding",
            "io.quarkus.hibernate.validator.runtime.interceptor.MethodValidated",
            "io.quarkus.hibernate.validator.runtime.jaxrs.JaxrsEndPointValidated");

    private final List<Step> outside = new ArrayList<>();
    private final List<Step> inside = new ArrayList<>();
    private final BiFunction<@Nullable Object, InvocationContext, @Nullable Object> method;
    private final Class<?> contextType;

    /** Runs the rest of a call through {@link InvocationContext#proceed()}. */
    interface Step {
        @Nullable
        Object intercept(InvocationContext call) throws Exception;
    }

    @SuppressWarnings({"unchecked", "ReferenceEquality"}) // the types of ArC's fields; finds this very interceptor
    private InterceptorChain(InvocationContext call, Object locking) throws ReflectiveOperationException {
        contextType = Class.forName(
                "io.quarkus.arc.ArcInvocationContext", false, call.getClass().getClassLoader());
        Object metadata = read(call.getClass().isMemberClass() ? read(call, "this$0") : call, "metadata");
        method = (BiFunction<@Nullable Object, InvocationContext, @Nullable Object>)
                read(metadata, "aroundInvokeForward");
        boolean follows = false;
        for (Object member : (List<?>) read(metadata, "chain")) {
            Interceptor<Object> interceptor = (Interceptor<Object>) read(member, "interceptor");
            Object instance = read(member, "interceptorInstance");
            if (follows) {
                (goesAhead(interceptor.getInterceptorBindings()) ? outside : inside)
                        .add(next -> interceptor.intercept(InterceptionType.AROUND_INVOKE, instance, next));
            }
            follows |= instance == locking;
        }
        if (!follows) {
            throw new NoSuchFieldException("The chain lacks Locker's interceptor.");
        }
    }

    /**
     * Returns the chain that follows an interceptor, or empty if the container's order is right.
     *
     * @throws IllegalStateException if the order must change, but the container does not show its chain
     */
    static Optional<InterceptorChain> after(Object locking, InvocationContext call) {
        if (!goesAhead(call.getInterceptorBindings())) {
            return Optional.empty();
        }
        try {
            return Optional.of(new InterceptorChain(call, locking));
        } catch (ReflectiveOperationException | ClassCastException unknownContainer) {
            throw new IllegalStateException(
                    "In this version or image of Quarkus, Locker cannot run fault tolerance and validation ahead of the"
                            + " lock; move their annotations to the caller of the @Locked method. method="
                            + call.getMethod(),
                    unknownContainer);
        }
    }

    private static boolean goesAhead(Set<Annotation> bindings) {
        return bindings.stream()
                .anyMatch(binding ->
                        AHEAD_OF_LOCK.contains(binding.annotationType().getName()));
    }

    private static Object read(Object owner, String name) throws ReflectiveOperationException {
        Field field = owner.getClass().getDeclaredField(name);
        field.trySetAccessible();
        return field.get(owner);
    }

    /** Runs the rest of a call. A retry passes through the lock's step again, and an invalid call never reaches it. */
    @Nullable
    Object proceed(InvocationContext call, Step lock) throws Exception {
        List<Step> steps = new ArrayList<>(outside);
        steps.add(lock);
        steps.addAll(inside);
        return proceed(call, steps, 0);
    }

    private @Nullable Object proceed(InvocationContext call, List<Step> steps, int at) throws Exception {
        return at == steps.size()
                ? method.apply(call.getTarget(), call)
                : steps.get(at).intercept(continuing(call, () -> proceed(call, steps, at + 1)));
    }

    /** Returns a view of a call that shares its arguments and data, but proceeds differently. */
    private InvocationContext continuing(InvocationContext call, Callable<@Nullable Object> rest) {
        return (InvocationContext) Proxy.newProxyInstance(
                contextType.getClassLoader(), new Class<?>[] {contextType}, (proxy, called, arguments) -> {
                    if (called.getName().equals("proceed")) {
                        return rest.call();
                    }
                    try {
                        return called.invoke(call, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }
}
