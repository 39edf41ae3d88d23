package io.locker.spring.listener;

import io.locker.spring.Locked;
import io.locker.spring.OnBusy;
import java.lang.System.Logger.Level;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.ConfigurablePropertyAccessor;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/** Prepares the endpoint of a listener for {@link Locked}, and warns of a container that would skip messages. */
record LockedEndpoints(Environment environment) {
    /** No endpoint has a public getter for this. */
    private static final String FACTORY = "messageHandlerMethodFactory";

    private static final String METHOD = "method";

    /** Hides the parameters that {@link Locked} fills in, and returns a check to run when the container exists. */
    Runnable prepare(Object endpoint, Object registry) {
        ConfigurablePropertyAccessor fields = PropertyAccessorFactory.forDirectFieldAccess(endpoint);
        Object bean = read(fields, "bean");
        if (bean == null) {
            return () -> {};
        }
        List<Method> locked = methodsOf(fields).stream()
                .filter(method -> annotationOf(bean, method) != null)
                .toList();
        hideHoldParameters(
                fields,
                locked.stream()
                        .filter(ListenerFacade::isNeededBy)
                        .map(method -> ListenerFacade.of(bean, method))
                        .toList());
        return () -> locked.stream()
                .filter(method -> givesUp(Objects.requireNonNull(annotationOf(bean, method))))
                .filter(method ->
                        read(fields, "errorHandler") == null && skipsFailedRecords(registry, read(fields, "id")))
                .forEach(LockedEndpoints::warnOfSkippedRecords);
    }

    private static @Nullable Object read(ConfigurablePropertyAccessor object, String name) {
        return object.isReadableProperty(name) ? object.getPropertyValue(name) : null;
    }

    /** An endpoint has one method, or all handler methods of a listener class. */
    private static List<Method> methodsOf(ConfigurablePropertyAccessor endpoint) {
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
    private static void hideHoldParameters(ConfigurablePropertyAccessor endpoint, List<ListenerFacade> facades) {
        if (facades.isEmpty()) {
            return;
        }
        ProxyFactory factory = new ProxyFactory(Objects.requireNonNull(endpoint.getPropertyValue(FACTORY), FACTORY));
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
        endpoint.setPropertyValue(FACTORY, factory.getProxy());
        facades.stream()
                .filter(facade -> facade.standsFor(endpoint.getPropertyValue(METHOD)))
                .findAny()
                .ifPresent(facade -> endpoint.setPropertyValue(METHOD, facade.method()));
    }

    private boolean givesUp(Locked locked) {
        return locked.onBusy() == OnBusy.THROW
                && environment.getProperty("locker.enabled", Boolean.class, true)
                && StringUtils.hasText(environment.resolvePlaceholders(locked.waitTime() + "${locker.wait-time:}"));
    }

    /** Only a container of Spring Kafka has this property. Without a handler, it gives a record up after ten tries. */
    private static boolean skipsFailedRecords(Object registry, @Nullable Object id) {
        Method lookUp = ClassUtils.getMethod(registry.getClass(), "getListenerContainer", String.class);
        Object found = ReflectionUtils.invokeMethod(lookUp, registry, id);
        if (found == null) {
            return false;
        }
        ConfigurablePropertyAccessor container = PropertyAccessorFactory.forBeanPropertyAccess(found);
        return container.isReadableProperty("commonErrorHandler")
                && container.getPropertyValue("commonErrorHandler") == null;
    }

    private static void warnOfSkippedRecords(Method method) {
        System.getLogger(Locked.class.getName())
                .log(
                        Level.WARNING,
                        "Spring Kafka skips a record whose lock stays busy for ten wait times; declare a"
                                + " DefaultErrorHandler bean that retries a LockException without a limit. method="
                                + ClassUtils.getQualifiedMethodName(method));
    }
}
