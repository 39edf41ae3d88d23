package io.locker.spring.wiring;

import io.locker.api.Election;
import io.locker.api.Leadership;
import io.locker.election.LeaderMethods;
import io.locker.internal.framework.LeaderRules;
import io.locker.spring.WhileLeader;
import io.locker.spring.call.Stages;
import io.locker.spring.method.Durations;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.SmartApplicationListener;
import org.springframework.core.env.Environment;
import org.springframework.util.ReflectionUtils;

/** Implements {@link WhileLeader}: places the steps of {@link LeaderMethods} in the life of a context. */
public final class Leaders implements SmartInitializingSingleton, SmartLifecycle, SmartApplicationListener {
    /** Only a context that a {@code SpringApplication} has started has this bean, and is told that it is ready. */
    private static final String BOOT_ARGUMENTS = "springApplicationArguments";

    /** How long the runners may keep the application from joining before Locker says so. */
    private static final long SILENT_SECONDS = 5;

    private final ConfigurableApplicationContext context;
    private final LockedPostProcessor processor;
    private volatile @Nullable LeaderMethods methods;
    private volatile boolean ready;
    private volatile boolean running;

    public Leaders(ConfigurableApplicationContext context, LockedPostProcessor processor) {
        this.context = context;
        this.processor = processor;
    }

    @Override
    public void afterSingletonsInstantiated() {
        List<LeaderMethodFinder.Found> found = LeaderMethodFinder.findIn(context.getBeanFactory());
        if (!found.isEmpty()) {
            LeaderMethods all = new LeaderMethods(processor.calls().threads().runningCalls(), new Host());
            found.forEach(method -> add(method, all));
            methods = all;
        }
    }

    private void add(LeaderMethodFinder.Found found, LeaderMethods all) {
        Environment environment = context.getEnvironment();
        try {
            found.check(context.getBeanFactory());
            String name =
                    environment.resolveRequiredPlaceholders(found.annotation().value());
            Election election = processor
                    .calls()
                    .locker()
                    .election(LeaderRules.checkName(name).value());
            Object bean = context.getBean(found.beanName());
            all.add(
                    Durations.resolve("lease", found.annotation().lease(), environment)
                            .map(lease -> election.withLease(lease))
                            .orElse(election),
                    bean,
                    found.invocableOn(bean));
            processor.awaitAtShutdown(found.beanName());
        } catch (IllegalArgumentException | IllegalStateException e) {
            throw LeaderRules.refusal(found.method(), e);
        }
    }

    @Override
    public boolean supportsEventType(Class<? extends ApplicationEvent> type) {
        return type == ApplicationReadyEvent.class
                || type == ApplicationStartedEvent.class
                || type == ContextRefreshedEvent.class;
    }

    /** The events of child contexts arrive here too. */
    @Override
    public void onApplicationEvent(ApplicationEvent event) {
        if (methods == null || ready) {
            return;
        }
        if (event instanceof ApplicationStartedEvent started) {
            if (context.equals(started.getApplicationContext())) {
                CompletableFuture.delayedExecutor(SILENT_SECONDS, TimeUnit.SECONDS, Stages.forCaller())
                        .execute(this::warnIfNotReady);
            }
            return;
        }
        boolean isOwnLastEvent = event instanceof ApplicationReadyEvent boot
                ? context.equals(boot.getApplicationContext())
                : context.equals(event.getSource()) && !context.containsLocalBean(BOOT_ARGUMENTS);
        if (isOwnLastEvent) {
            ready = true;
            KeepAlive.until(processor.calls().closed());
            joinIfReady();
        }
    }

    private void warnIfNotReady() {
        if (!ready && running) {
            LogFactory.getLog("io.locker")
                    .warn("The @WhileLeader methods do not run yet, because the application joins their elections only"
                            + " after its runners have returned. Remove a runner that only keeps the application"
                            + " alive, which these methods do too, and give endless work a thread of its own.");
        }
    }

    private void joinIfReady() {
        LeaderMethods all = methods;
        if (all != null && ready && running) {
            all.join();
        }
    }

    @Override
    public void start() {
        running = true;
        joinIfReady();
    }

    /** Does not wait in a context that closes, whose candidates have left when the shutdown began. */
    @Override
    public void stop() {
        running = false;
        LeaderMethods all = methods;
        if (all != null) {
            all.leave();
        }
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    private final class Host implements LeaderMethods.Host {
        @Override
        public void publish(Object event) {
            context.publishEvent(event);
        }

        @Override
        public void runHolding(Leadership lead, Election.Body method) throws Exception {
            try {
                processor.calls().threads().lend(lead.hold(), () -> {
                    method.lead(lead);
                    return null;
                });
            } catch (Throwable e) {
                ReflectionUtils.rethrowException(e);
            }
        }
    }
}
