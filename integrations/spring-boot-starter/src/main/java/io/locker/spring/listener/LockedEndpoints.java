package io.locker.spring.listener;

import io.locker.spring.Locked;
import io.locker.spring.reflect.PrivateField;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Prepares the endpoint of a listener for {@link Locked}, and refuses a container that would skip messages. */
record LockedEndpoints(ListenerPostProcessor.Advice advice) {
    /** No endpoint has a public getter for this. */
    private static final String FACTORY = "messageHandlerMethodFactory";

    /** Hides the parameters that {@link Locked} fills in, and returns a check to run when the container exists. */
    Runnable prepare(Object endpoint, Object registry) {
        Object bean = call(endpoint, "getBean");
        if (bean == null) {
            return () -> {};
        }
        List<Method> locked = methodsOf(endpoint).stream()
                .filter(method -> annotationOf(bean, method) != null)
                .toList();
        hideHoldParameters(
                endpoint,
                locked.stream()
                        .filter(ListenerFacade::isNeededBy)
                        .map(method -> ListenerFacade.of(bean, method))
                        .toList());
        if (locked.isEmpty()) {
            return () -> {};
        }
        return () -> {
            Method lookUp = ClassUtils.getMethod(registry.getClass(), "getListenerContainer", String.class);
            Object container = ReflectionUtils.invokeMethod(lookUp, registry, read(endpoint, "id"));
            if (container != null) {
                boolean hasErrorHandler = read(endpoint, "errorHandler") != null;
                locked.forEach(method -> admit(new ListenerContainer(container), bean, method, hasErrorHandler));
            }
        };
    }

    /** Checks a container that the application has built itself. */
    void check(ListenerContainer container) {
        container
                .listeners()
                .filter(listener -> AopUtils.isAopProxy(listener.bean()))
                .filter(listener -> annotationOf(listener.bean(), listener.method()) != null)
                .forEach(listener -> admit(container, listener.bean(), listener.method(), false));
    }

    private void admit(ListenerContainer container, Object bean, Method method, boolean hasErrorHandler) {
        advice.parsed(method, ClassUtils.getUserClass(AopUtils.getTargetClass(bean)))
                .ifPresent(parsed -> container.admit(parsed, hasErrorHandler));
    }

    /** Calls a public getter, which the endpoints of the three libraries have without a common interface. */
    private static @Nullable Object call(Object endpoint, String getter) {
        Method found = ClassUtils.getMethodIfAvailable(endpoint.getClass(), getter);
        return found == null ? null : ReflectionUtils.invokeMethod(found, endpoint);
    }

    private static PrivateField field(Object endpoint, String name) {
        return new PrivateField(endpoint.getClass(), name);
    }

    private static @Nullable Object read(Object endpoint, String name) {
        return field(endpoint, name).get(endpoint);
    }

    /** An endpoint has one method, or all handler methods of a listener class. */
    private static List<Method> methodsOf(Object endpoint) {
        List<Object> methods = new ArrayList<>();
        if (read(endpoint, "methods") instanceof List<?> handlers) {
            methods.addAll(handlers);
        }
        if (call(endpoint, "getMethod") instanceof Method only && !methods.contains(only)) {
            methods.add(only);
        }
        return methods.stream().map(Method.class::cast).toList();
    }

    private static @Nullable Locked annotationOf(Object bean, Method method) {
        return AnnotatedElementUtils.findMergedAnnotation(
                AopUtils.getMostSpecificMethod(method, AopUtils.getTargetClass(bean)), Locked.class);
    }

    /** Spring infers the payload's type from the endpoint's method, and calls what the endpoint's factory creates. */
    private static void hideHoldParameters(Object endpoint, List<ListenerFacade> facades) {
        if (facades.isEmpty()) {
            return;
        }
        Object original = read(endpoint, FACTORY);
        if (original == null) {
            throw new IllegalStateException(
                    "With this version of Spring, a listener needs @Header(required = false) on its hold or token."
                            + " field=" + field(endpoint, FACTORY));
        }
        ProxyFactory factory = new ProxyFactory(original);
        factory.addAdvice((MethodInterceptor) call -> {
            Object[] beanAndMethod = call.getArguments();
            for (ListenerFacade facade : facades) {
                if (call.getMethod().getName().equals("createInvocableHandlerMethod")
                        && facade.standsFor(beanAndMethod[1])) {
                    beanAndMethod[0] = facade.bean();
                    beanAndMethod[1] = facade.method();
                }
            }
            return call.proceed();
        });
        field(endpoint, FACTORY).set(endpoint, factory.getProxy());
        facades.stream()
                .filter(facade -> facade.standsFor(call(endpoint, "getMethod")))
                .findAny()
                .ifPresent(facade -> ReflectionUtils.invokeMethod(
                        ClassUtils.getMethod(endpoint.getClass(), "setMethod", Method.class),
                        endpoint,
                        facade.method()));
    }
}
