package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.spring.boot.LockerAutoConfiguration;
import io.locker.test.TestLockerConfiguration;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.support.GenericBeanDefinition;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

/** Spring calls lifecycle callbacks without the proxy, so the start must fail before a {@link Locked} one runs. */
class LockedLifecycleTest {
    private final AtomicInteger calls = new AtomicInteger();

    static class Counted {
        @Autowired
        AtomicInteger calls = new AtomicInteger();

        public void unlocked() {}
    }

    static class Constructed extends Counted {
        @PostConstruct
        @Locked("a")
        public void migrate() {
            calls.incrementAndGet();
        }
    }

    static class Inheriting extends Constructed {}

    static class PrivatelyConstructed extends Counted {
        @PostConstruct
        @Locked("a")
        @SuppressWarnings("UnusedMethod") // Spring would call it
        private void migrate() {
            calls.incrementAndGet();
        }
    }

    static class Initializing extends Counted implements InitializingBean {
        @Override
        @Locked("a")
        public void afterPropertiesSet() {
            calls.incrementAndGet();
        }
    }

    static class Destroyed extends Counted {
        @PreDestroy
        @Locked("a")
        public void flush() {
            calls.incrementAndGet();
        }
    }

    static class Disposable extends Counted implements DisposableBean {
        @Override
        @Locked("a")
        public void destroy() {
            calls.incrementAndGet();
        }
    }

    static class Plain extends Counted {
        @Locked("a")
        public void migrate() {
            calls.incrementAndGet();
        }
    }

    private void start(Class<?> beanClass, Consumer<GenericBeanDefinition> callbacks) {
        try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
            context.register(TestLockerConfiguration.class, LockerAutoConfiguration.class);
            context.registerBean(AtomicInteger.class, () -> calls);
            GenericBeanDefinition definition = new GenericBeanDefinition();
            definition.setBeanClass(beanClass);
            callbacks.accept(definition);
            context.registerBeanDefinition("bean", definition);
            context.refresh();
        }
    }

    private void assertRefused(Class<?> beanClass, Consumer<GenericBeanDefinition> callbacks) {
        assertThatThrownBy(() -> start(beanClass, callbacks)).hasMessageContaining("lifecycle callback");
        assertThat(calls).hasValue(0);
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                Constructed.class,
                Inheriting.class,
                PrivatelyConstructed.class,
                Initializing.class,
                Destroyed.class,
                Disposable.class
            })
    void aCallbackIsRefusedBeforeItRuns(Class<?> beanClass) {
        assertRefused(beanClass, definition -> {});
    }

    @Test
    void aLockedInitOrDestroyMethodIsRefusedBeforeItRuns() {
        assertRefused(Plain.class, definition -> definition.setInitMethodName("migrate"));
        assertRefused(Plain.class, definition -> definition.setInitMethodNames("unlocked", "migrate"));
        assertRefused(Plain.class, definition -> definition.setDestroyMethodNames("unlocked", "migrate"));
    }

    @Test
    void aCallbackBesideALockedMethodIsAccepted() {
        start(Plain.class, definition -> definition.setInitMethodName("unlocked"));

        assertThat(calls).hasValue(0);
    }
}
