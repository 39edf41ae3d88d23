package io.locker.spring.listener;

import io.locker.spring.Locked;
import io.locker.spring.method.LockedMethod;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.NativeDetector;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Watches for beans with a {@link Locked} listener. From the first one on, it passes the endpoints of all listeners
 * through {@link LockedEndpoints}. It also checks the containers that are beans. In an application without a locked
 * listener, it changes nothing.
 */
public final class ListenerPostProcessor implements BeanPostProcessor {
    /** Marks the listener annotations of all three libraries. */
    public static final String MESSAGE_MAPPING = "org.springframework.messaging.handler.annotation.MessageMapping";

    private final LockedEndpoints endpoints;
    private final List<RegistrarHook> hooks;

    /** The advice of the locked methods. */
    public interface Advice {
        /** Returns a method that has {@link Locked}, or nothing if Locker is disabled. */
        Optional<LockedMethod> parsed(Method method, Class<?> beanClass);
    }

    /** Creates the post-processor for the libraries that the application has. */
    public ListenerPostProcessor(ConfigurableListableBeanFactory beans, Advice advice) {
        endpoints = new LockedEndpoints(advice);
        hooks = NativeDetector.inNativeImage() ? List.of() : RegistrarHook.registerAll(beans, endpoints);
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String beanName) {
        Class<?> type = ClassUtils.getUserClass(bean);
        if (!hooks.isEmpty() && AnnotationUtils.isCandidateClass(type, Locked.class) && hasLockedListener(type)) {
            hooks.forEach(RegistrarHook::require);
        }
        return bean;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String beanName) {
        if (ListenerContainer.isContainer(bean)) {
            endpoints.check(new ListenerContainer(bean));
        }
        return bean;
    }

    private static boolean hasLockedListener(Class<?> type) {
        return Stream.of(ReflectionUtils.getUniqueDeclaredMethods(type, ReflectionUtils.USER_DECLARED_METHODS))
                .anyMatch(ListenerPostProcessor::isLockedListener);
    }

    private static boolean isLockedListener(Method method) {
        MergedAnnotations annotations = MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY);
        return annotations.isPresent(Locked.class)
                && (annotations.isPresent(MESSAGE_MAPPING) || ListenerFacade.isNeededBy(method));
    }
}
