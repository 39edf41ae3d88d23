package io.locker.spring.listener;

import io.locker.spring.Locked;
import io.locker.spring.OnBusy;
import io.locker.spring.method.LockedMethod;
import io.locker.spring.method.ReturnKind;
import io.locker.spring.reflect.PrivateField;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.context.Lifecycle;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/** Prepares the endpoint of a listener for {@link Locked}, and refuses a container that would skip messages. */
record LockedEndpoints(Environment environment) {
    /** No endpoint has a public getter for this. */
    private static final String FACTORY = "messageHandlerMethodFactory";

    private static final String METHOD = "method";

    /** Hides the parameters that {@link Locked} fills in, and returns a check to run when the container exists. */
    Runnable prepare(Object endpoint, Object registry) {
        Object bean = read(endpoint, "bean");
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
        return () -> locked.stream()
                .filter(method -> givesUp(Objects.requireNonNull(annotationOf(bean, method))))
                .forEach(method -> refuseLostRecords(endpoint, registry, method, AopUtils.getTargetClass(bean)));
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
        if (read(endpoint, METHOD) instanceof Method only && !methods.contains(only)) {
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
                .filter(facade -> facade.standsFor(read(endpoint, METHOD)))
                .findAny()
                .ifPresent(facade -> field(endpoint, METHOD).set(endpoint, facade.method()));
    }

    private boolean givesUp(Locked locked) {
        return locked.onBusy() == OnBusy.THROW
                && locked.fallback().isEmpty()
                && environment.getProperty("locker.enabled", Boolean.class, true)
                && StringUtils.hasText(environment.resolvePlaceholders(locked.waitTime() + "${locker.wait-time:}"));
    }

    /** Only Spring Kafka's containers have a common error handler. Without one, they give up after ten tries. */
    private static void refuseLostRecords(Object endpoint, Object registry, Method method, Class<?> beanClass) {
        Method lookUp = ClassUtils.getMethod(registry.getClass(), "getListenerContainer", String.class);
        Object found = ReflectionUtils.invokeMethod(lookUp, registry, read(endpoint, "id"));
        BeanWrapper container = found == null ? null : PropertyAccessorFactory.forBeanPropertyAccess(found);
        if (container == null || !container.isReadableProperty("commonErrorHandler")) {
            return;
        }
        Method declared = AopUtils.getMostSpecificMethod(method, beanClass);
        if (ReturnKind.of(declared, beanClass) != ReturnKind.VALUE || ReturnKind.isAsync(declared, beanClass)) {
            throw refusal(
                    container,
                    method,
                    "Spring Kafka acknowledges the record of an asynchronous listener whose lock stays busy, in"
                            + " spite of an error handler that retries; make the listener a plain method that waits for"
                            + " its work, with block(), join() or runBlocking.");
        }
        if (read(endpoint, "errorHandler") == null && container.getPropertyValue("commonErrorHandler") == null) {
            throw refusal(
                    container,
                    method,
                    "Spring Kafka skips a record whose lock stays busy for ten wait times; declare a"
                            + " DefaultErrorHandler bean that retries a LockException without a limit.");
        }
    }

    /** The container of a bean that is created after the start is already running. */
    private static IllegalStateException refusal(BeanWrapper container, Method method, String why) {
        if (container.getWrappedInstance() instanceof Lifecycle started) {
            started.stop();
        }
        return LockedMethod.refusal(method, why, null);
    }
}
