package io.locker.spring.method;

import io.locker.internal.framework.Interception;
import io.locker.spring.Locked;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;

/** Refuses {@link Locked} where no proxy would take the lock, as on methods that Spring calls on the bean itself. */
public final class UnproxiedCalls {
    private static final Logger LOG = System.getLogger(Locked.class.getName());
    private static final Pattern LIFECYCLE =
            Pattern.compile("(jakarta|javax)\\.annotation\\.(PostConstruct|PreDestroy)");
    private static final Pattern TRIGGERS = Pattern.compile(
            "org\\.springframework\\..*\\.(Schedule[ds]|(Kafka|Rabbit|Jms|Pulsar)(Listeners?|Handler))");

    private UnproxiedCalls() {}

    /** A composed annotation can put {@link Locked} on a class, where it would lock no method. */
    public static void refuseAnnotatedClass(Class<?> beanClass) {
        if (AnnotatedElementUtils.hasAnnotation(beanClass, Locked.class)) {
            throw new IllegalStateException(
                    "@Locked cannot be applied to a class; put the annotation on each method. class="
                            + beanClass.getName());
        }
    }

    /** Refuses a method that the proxy cannot override, or that none of the interfaces of a JDK proxy has. */
    public static void refuseIfNotIntercepted(Method method, Class<?> beanClass, Class<?> proxyClass) {
        if (!Proxy.isProxyClass(proxyClass)) {
            if (Interception.isHiddenFrom(proxyClass, method)) {
                throw LockedMethod.refusal(method, Interception.HIDDEN, null);
            }
            return;
        }
        Method implementation = AopUtils.getMostSpecificMethod(method, beanClass);
        if (Stream.of(proxyClass.getInterfaces())
                .flatMap(type -> Stream.of(type.getMethods()))
                .filter(exposed -> exposed.getName().equals(method.getName()))
                .noneMatch(exposed ->
                        AopUtils.getMostSpecificMethod(exposed, beanClass).equals(implementation))) {
            throw LockedMethod.refusal(
                    method,
                    "The bean's proxy has only the methods of its interfaces; declare the method in one of them, or"
                            + " set spring.aop.proxy-target-class=true.",
                    null);
        }
    }

    public static void refuseLifecycleCallback(Method method, Class<?> beanClass, @Nullable BeanDefinition definition) {
        String name = method.getParameterCount() == 0 ? method.getName() : "";
        if (hasAnnotation(method, LIFECYCLE)
                || (name.equals("afterPropertiesSet") && InitializingBean.class.isAssignableFrom(beanClass))
                || (name.equals("destroy") && DisposableBean.class.isAssignableFrom(beanClass))
                || (!name.isEmpty() && callbacksOf(definition).contains(name))) {
            throw LockedMethod.refusal(
                    method,
                    "Spring calls a lifecycle callback without the proxy; use an @EventListener or the Locker bean.",
                    null);
        }
        if ((name.equals("close") && AutoCloseable.class.isAssignableFrom(beanClass))
                || (name.matches("close|shutdown")
                        && callbacksOf(definition).contains(AbstractBeanDefinition.INFER_METHOD))) {
            LOG.log(Level.WARNING, "@Locked takes no lock when Spring closes the bean at shutdown. method=" + method);
        }
    }

    /** Returns the names of the init and destroy methods that a bean definition lists. */
    private static List<String> callbacksOf(@Nullable BeanDefinition definition) {
        return definition instanceof AbstractBeanDefinition known
                ? Stream.concat(
                                Stream.ofNullable(known.getInitMethodNames()),
                                Stream.ofNullable(known.getDestroyMethodNames()))
                        .flatMap(Stream::of)
                        .toList()
                : List.of();
    }

    /** For a bean in a circular reference, Spring registers schedules and listeners without the proxy. */
    public static void refuseTrigger(Method method) {
        if (hasAnnotation(method, TRIGGERS)) {
            throw LockedMethod.refusal(
                    method,
                    "Spring calls this bean without the proxy because of a circular reference; inject it with @Lazy.",
                    null);
        }
    }

    private static boolean hasAnnotation(Method method, Pattern names) {
        return MergedAnnotations.from(method, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY).stream()
                .anyMatch(annotation ->
                        names.matcher(annotation.getType().getName()).matches());
    }
}
