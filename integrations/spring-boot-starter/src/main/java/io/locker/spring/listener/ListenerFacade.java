package io.locker.spring.listener;

import io.locker.api.FencingToken;
import io.locker.api.Hold;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.KotlinDetector;
import org.springframework.core.MethodParameter;
import org.springframework.core.annotation.AnnotatedMethod;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;
import org.springframework.util.ConcurrentReferenceHashMap;

/**
 * A listener method without its {@link Hold} and {@link FencingToken} parameters, and an object that forwards it.
 *
 * <p>An argument resolver would not do. Spring reads the signature to choose the type to which it converts a payload,
 * and takes any parameter that it does not know for a second payload.
 */
record ListenerFacade(Method original, Method method, Object bean) {
    private static final String HEADER = "org.springframework.messaging.handler.annotation.Header";

    /** A prototype bean must not define a class for each of its instances. */
    private static final Map<Key, Method> DEFINED = new ConcurrentReferenceHashMap<>();

    private record Key(Class<?> beanClass, Method original) {}

    static boolean isNeededBy(Method method) {
        return Stream.of(new AnnotatedMethod(method).getMethodParameters()).anyMatch(ListenerFacade::isHidden);
    }

    /** Spring already leaves an optional header alone. */
    private static boolean isHidden(MethodParameter parameter) {
        return (parameter.getParameterType() == Hold.class || parameter.getParameterType() == FencingToken.class)
                && !MergedAnnotations.from(parameter.getParameterAnnotations()).isPresent(HEADER);
    }

    static ListenerFacade of(Object target, Method original) {
        if (KotlinDetector.isSuspendingFunction(original)) {
            throw new IllegalStateException("@Locked cannot be applied to this method. method="
                    + ClassUtils.getQualifiedMethodName(original)
                    + " why=A suspending listener needs @Header(required = false) on its hold or token.");
        }
        List<MethodParameter> shown = Stream.of(new AnnotatedMethod(original).getMethodParameters())
                .filter(parameter -> !isHidden(parameter))
                .toList();
        Method method = DEFINED.computeIfAbsent(
                new Key(ClassUtils.getUserClass(AopUtils.getTargetClass(target)), original),
                key -> new InterfaceWriter(key.beanClass(), original, shown).define());
        InvocationHandler forward = (proxy, called, given) -> {
            if (called.getDeclaringClass() == Object.class) {
                return called.invoke(target, given);
            }
            Object[] arguments = new Object[original.getParameterCount()];
            for (int at = 0; at < shown.size(); at++) {
                arguments[shown.get(at).getParameterIndex()] = given[at];
            }
            return AopUtils.invokeJoinpointUsingReflection(target, original, arguments);
        };
        Class<?> type = method.getDeclaringClass();
        return new ListenerFacade(
                original, method, Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, forward));
    }

    boolean standsFor(@Nullable Object listenerMethod) {
        return original.equals(listenerMethod) || method.equals(listenerMethod);
    }
}
