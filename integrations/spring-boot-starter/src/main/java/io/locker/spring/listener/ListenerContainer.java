package io.locker.spring.listener;

import io.locker.spring.method.LockedMethod;
import io.locker.spring.method.ReturnKind;
import io.locker.spring.reflect.PrivateField;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.context.Lifecycle;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * A listener container of Spring for Kafka, RabbitMQ or JMS, which is refused if it would drop a message whose lock
 * stays busy. The libraries have no common types, so all are addressed by names.
 */
final class ListenerContainer {
    private static final Pattern TYPE =
            Pattern.compile("org\\.springframework\\.(kafka|amqp|rabbit|jms)\\..*ListenerContainer");
    private static final Pattern CALLBACK = Pattern.compile("on(Stream|Amqp)?Message(Batch)?");

    /** The constants of JMS for the modes in which a session acknowledges by itself. */
    private static final List<Integer> AUTOMATIC_MODES = List.of(1, 3);

    private final Object container;
    private final BeanWrapper properties;

    /** A method of a bean that a container calls. */
    record Listener(Object bean, Method method) {}

    ListenerContainer(Object container) {
        this.container = container;
        properties = PropertyAccessorFactory.forBeanPropertyAccess(container);
    }

    static boolean isContainer(Object bean) {
        return bean instanceof Lifecycle
                && typesOf(bean).anyMatch(type -> TYPE.matcher(type).matches());
    }

    private static Stream<String> typesOf(Object bean) {
        return Stream.<Class<?>>iterate(bean.getClass(), Objects::nonNull, Class::getSuperclass)
                .map(Class::getName);
    }

    private boolean isOf(String library) {
        return typesOf(container).anyMatch(type -> type.startsWith("org.springframework." + library + "."));
    }

    private @Nullable Object property(String name) {
        return properties.isReadableProperty(name) ? properties.getPropertyValue(name) : null;
    }

    private static @Nullable Object field(Object owner, String name) {
        return new PrivateField(owner.getClass(), name).get(owner);
    }

    /** Returns the methods of a listener that the application has set itself, or of an adapter's delegate. */
    Stream<Listener> listeners() {
        Object listener = property(isOf("kafka") ? "containerProperties.messageListener" : "messageListener");
        if (listener == null) {
            return Stream.empty();
        }
        Object delegate = field(listener, "delegate");
        return delegate != null && field(listener, "defaultListenerMethod") instanceof String name
                ? methodsOf(delegate, Pattern.compile(name, Pattern.LITERAL))
                : methodsOf(listener, CALLBACK);
    }

    private static Stream<Listener> methodsOf(Object bean, Pattern name) {
        return Stream.of(ReflectionUtils.getUniqueDeclaredMethods(
                        ClassUtils.getUserClass(AopUtils.getTargetClass(bean)), ReflectionUtils.USER_DECLARED_METHODS))
                .filter(method -> name.matcher(method.getName()).matches())
                .map(method -> new Listener(bean, method));
    }

    /**
     * Tells a locked method of its container, and throws an {@link IllegalStateException} if a message can be lost.
     *
     * @param hasErrorHandler whether the listener has an error handler of its own
     */
    void admit(LockedMethod method, boolean hasErrorHandler) {
        boolean isKafka = isOf("kafka");
        method.waitTime().noteContainer(!isKafka);
        if (!method.waitTime().givesUp()) {
            return;
        }
        Optional<String> loss = isKafka ? lossInKafka(method, hasErrorHandler) : lossInQueue(method);
        if (loss.isPresent()) {
            // The container of a bean that is created after the start is already running.
            if (container instanceof Lifecycle started) {
                started.stop();
            }
            throw LockedMethod.refusal(method.method(), loss.get(), null);
        }
    }

    private static boolean isAsynchronous(LockedMethod method) {
        return method.returnKind() != ReturnKind.VALUE || ReturnKind.isAsync(method.method(), method.beanClass());
    }

    /** Without a common error handler, a container gives up after ten tries. That of a share group cannot have one. */
    private Optional<String> lossInKafka(LockedMethod method, boolean hasErrorHandler) {
        if (!properties.isReadableProperty("commonErrorHandler")) {
            return Optional.of("A share group discards a record whose lock stays busy, at the latest at the broker's"
                    + " delivery limit; remove waitTime and locker.wait-time, and give the other methods a waitTime.");
        }
        if (isAsynchronous(method)) {
            return Optional.of("Spring Kafka acknowledges the record of an asynchronous listener whose lock stays busy,"
                    + " in spite of an error handler that retries; make the listener a plain method that waits for its"
                    + " work, with block(), join() or runBlocking.");
        }
        if (!hasErrorHandler && property("commonErrorHandler") == null) {
            return Optional.of("Spring Kafka skips a record whose lock stays busy for ten wait times; declare a"
                    + " DefaultErrorHandler bean that retries a LockException without a limit.");
        }
        return Optional.empty();
    }

    private Optional<String> lossInQueue(LockedMethod method) {
        // RabbitMQ's containers await a result that comes later, and those of JMS do not.
        if (isAsynchronous(method) && (isOf("jms") || method.returnKind() == ReturnKind.VALUE)) {
            return Optional.of("The container acknowledges the message of an asynchronous listener whose lock stays"
                    + " busy; remove waitTime, or make the listener a plain method.");
        }
        if (isOf("rabbit.stream")) {
            return Optional.of("A stream does not deliver a message again whose lock stays busy; remove waitTime.");
        }
        if (String.valueOf(field(container, "acknowledgeMode")).equals("NONE") || isUntransactedJms()) {
            return Optional.of("The container acknowledges a message even if its lock stays busy; remove waitTime, or"
                    + " let the container acknowledge only after the listener has succeeded.");
        }
        return Optional.empty();
    }

    private boolean isUntransactedJms() {
        return Boolean.FALSE.equals(property("sessionTransacted"))
                && field(container, "transactionManager") == null
                && property("sessionAcknowledgeMode") instanceof Integer mode
                && AUTOMATIC_MODES.contains(mode);
    }
}
