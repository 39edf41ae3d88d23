package io.locker.spring.wiring;

import io.locker.Locker;
import io.locker.internal.framework.LockedRules;
import io.locker.internal.holding.RunningCalls;
import io.locker.spring.method.Durations;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DestructionAwareBeanPostProcessor;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.beans.factory.support.MergedBeanDefinitionPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ApplicationEventMulticaster;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.util.ObjectUtils;

/** Places the steps of {@link RunningCalls} in Spring's shutdown. */
final class GracefulShutdown implements DestructionAwareBeanPostProcessor, MergedBeanDefinitionPostProcessor {

    private final ConfigurableListableBeanFactory beans;
    private final Function<BeanFactory, Optional<GracefulShutdown>> shutdownOf;
    private final Duration limit;
    private final Set<String> lockedBeans = ConcurrentHashMap.newKeySet();

    /** The names of the clients that this class closes in place of Spring. */
    private final Set<String> clients = ConcurrentHashMap.newKeySet();

    private volatile @Nullable RunningCalls calls;
    private volatile @Nullable Locker used;

    GracefulShutdown(
            ConfigurableListableBeanFactory beans,
            Environment environment,
            Function<BeanFactory, Optional<GracefulShutdown>> shutdownOf) {
        this.shutdownOf = shutdownOf;
        this.beans = beans;
        limit = Durations.resolve("locker.shutdown-timeout", "${locker.shutdown-timeout:}", environment)
                .orElse(RunningCalls.DEFAULT_TIMEOUT);
        LockedRules.require(!limit.isNegative(), "locker.shutdown-timeout must not be negative. found=" + limit);
    }

    /** Notes a bean that has locked methods. */
    void addBean(String name) {
        lockedBeans.add(name);
    }

    /** Notes which of the context's clients the annotations use, and returns it. */
    Locker protect(Locker locker) {
        used = locker;
        parent().ifPresent(owner -> owner.protect(locker));
        return locker;
    }

    /** Returns the shutdown of the parent context, if this context has no client of its own. */
    private Optional<GracefulShutdown> parent() {
        return Optional.ofNullable(beans.getParentBeanFactory())
                .filter(parent -> beans.getBeanNamesForType(Locker.class, false, false).length == 0)
                .flatMap(shutdownOf);
    }

    void start(RunningCalls running) {
        calls = running;
        running.warnThrough(LogFactory.getLog("io.locker")::warn);
        parent().map(owner -> owner.calls)
                .filter(owners -> owners != running)
                .ifPresent(owners -> owners.include(running));
        Steps steps = new Steps(running);
        beans.registerSingleton(ObjectUtils.identityToString(steps), steps);
        beans.getBeanProvider(ApplicationEventMulticaster.class)
                .ifUnique(events -> events.addApplicationListener(steps));
    }

    /** Takes the closing of a client over from Spring, which would release the locks of running calls. */
    @Override
    public void postProcessMergedBeanDefinition(RootBeanDefinition definition, Class<?> type, String beanName) {
        if (type == Locker.class
                && definition.isSingleton()
                && List.of("close", AbstractBeanDefinition.INFER_METHOD)
                        .contains(Objects.requireNonNullElse(definition.getDestroyMethodName(), "close"))) {
            definition.setDestroyMethodName("");
            clients.add(beanName);
        }
    }

    @Override
    public boolean requiresDestruction(Object bean) {
        return bean instanceof Locker
                || bean instanceof DataSource
                || Stream.of(ClassUtils.getAllInterfaces(bean))
                        .anyMatch(type -> type.getName().endsWith(".orm.jpa.EntityManagerFactoryInfo"));
    }

    /** Waits again before a client or a database closes, for calls that have begun in the meantime. */
    @Override
    public void postProcessBeforeDestruction(Object bean, String beanName) {
        RunningCalls running = calls;
        Locker closing = bean instanceof Locker locker && clients.contains(beanName) ? locker : null;
        if (running != null && closing != null && closing.equals(used)) {
            running.stop(limit); // a context that fails to start sends no event
            running.awaitStoppedCalls();
            running.closeAfterLastCall(closing::close);
            return;
        }
        if (running != null) {
            running.awaitStoppedCalls();
        }
        if (closing != null) {
            closing.close();
        }
    }

    /** The steps that precede the destruction of beans. */
    private final class Steps implements ApplicationListener<ContextClosedEvent>, SmartLifecycle, Ordered {

        private final RunningCalls running;

        Steps(RunningCalls running) {
            this.running = running;
        }

        @Override
        public void onApplicationEvent(ContextClosedEvent event) {
            if (beans.equals(event.getApplicationContext().getAutowireCapableBeanFactory())) {
                running.stop(limit);
            }
        }

        @Override
        public boolean supportsAsyncExecution() {
            return false;
        }

        /** Another listener may delay the shutdown, and no tick is to start meanwhile. */
        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }

        /** After web servers, listeners and executors, and before the connection factories of phase 0. */
        @Override
        public int getPhase() {
            return 1;
        }

        @Override
        public void start() {}

        @Override
        public void stop() {
            running.awaitCalls();
            if (running.isStopping() && !running.isIdle() && beans instanceof DefaultSingletonBeanRegistry registry) {
                awaitAfterLockedBeans(registry);
            }
        }

        /**
         * Places the second wait after the destroy methods that can stop a call: those of the executors, the locked
         * beans and their users. All other beans stay, so that a call does not go on writing to its database when
         * something else that it needs is closed. Spring destroys the newest bean first, but its dependents before it.
         */
        private void awaitAfterLockedBeans(DefaultSingletonBeanRegistry registry) {
            String wait = ObjectUtils.identityToString(running);
            registry.registerDisposableBean(wait, running::awaitStoppedCalls);
            List<String> executors = List.of(beans.getBeanNamesForType(Executor.class, false, false));
            String[] oldestFirst = beans.getSingletonNames();
            for (int at = oldestFirst.length - 1; at >= 0; at--) {
                String name = oldestFirst[at];
                if (lockedBeans.contains(name) || executors.contains(name)) {
                    registry.registerDependentBean(wait, name);
                }
            }
        }

        /** Calls can run even in a stopped context. */
        @Override
        public boolean isRunning() {
            return true;
        }
    }
}
