package io.locker.spring.boot;

import io.locker.Locker;
import io.locker.internal.work.InterruptSwitch;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.BeansException;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Turns the interrupt after a loss off if a data source is an H2 file, which an interrupt would close. It reads the
 * URLs from the beans, because a connection would start a pool that the application may never use.
 */
final class H2Files implements BeanPostProcessor, SmartInitializingSingleton {
    /** The properties in which pools, wrappers and routers keep their URLs or their targets. */
    private static final List<String> PROPERTIES = List.of(
            "jdbcUrl",
            "url",
            "URL",
            "dataSource",
            "targetDataSource",
            "resolvedDataSources",
            "resolvedDefaultDataSource");

    /** Wrappers can form a cycle. */
    private static final int DEEPEST = 8;

    private final ConfigurableListableBeanFactory beans;
    private final Environment environment;
    private final Set<Locker> clients = ConcurrentHashMap.newKeySet();
    private volatile boolean found;

    H2Files(ConfigurableListableBeanFactory beans, Environment environment) {
        this.beans = beans;
        this.environment = environment;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String beanName) {
        note(bean);
        return bean;
    }

    /** Finds the beans that are older than this one, and those of parent contexts. */
    @Override
    public void afterSingletonsInstantiated() {
        for (BeanFactory next = beans;
                next instanceof ConfigurableListableBeanFactory factory;
                next = factory.getParentBeanFactory()) {
            Stream.of(factory.getSingletonNames()).map(factory::getSingleton).forEach(this::note);
        }
    }

    private void note(@Nullable Object bean) {
        if (bean instanceof Locker client) {
            clients.add(client);
        } else if (bean instanceof DataSource && isH2File(bean)) {
            found = true;
        } else {
            return;
        }
        for (Locker client : clients) {
            if (found && client.lock("any") instanceof InterruptSwitch interrupts) {
                interrupts.turnOffInterruptOnLoss();
            }
        }
    }

    /** A wrapper that shows no URL is taken to wrap the data source that Spring Boot has built. */
    private boolean isH2File(Object source) {
        List<String> urls = urlsOf(source, 0).toList();
        return urls.isEmpty()
                ? InterruptSwitch.closes(Binder.get(environment)
                        .bind("spring.datasource.url", String.class)
                        .orElse(""))
                : urls.stream().anyMatch(InterruptSwitch::closes);
    }

    private static Stream<String> urlsOf(@Nullable Object value, int depth) {
        return switch (value) {
            case String url -> Stream.of(url);
            case Map<?, ?> routes -> routes.values().stream().flatMap(target -> urlsOf(target, depth + 1));
            case DataSource source
            when depth < DEEPEST -> {
                BeanWrapper bean = PropertyAccessorFactory.forBeanPropertyAccess(source);
                yield PROPERTIES.stream().flatMap(name -> urlsOf(read(bean, name), depth + 1));
            }
            case null, default -> Stream.empty();
        };
    }

    private static @Nullable Object read(BeanWrapper bean, String property) {
        try {
            return bean.isReadableProperty(property) ? bean.getPropertyValue(property) : null;
        } catch (BeansException | LinkageError unreadable) {
            return null;
        }
    }
}
