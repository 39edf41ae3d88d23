package io.locker.spring.boot;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.jdbc.postgresql.PostgresOptions;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.NamedBeanHolder;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.util.ClassUtils;

/** Opens the client where the properties say. It never guesses: a new dependency must not move the locks. */
record LockerFactory(LockerProperties properties, LockerOptions options, ConfigurableListableBeanFactory beans) {
    static final String BEAN_NAME = "locker";
    private static final Duration PAUSE = Duration.ofMillis(250);
    private static final boolean HAS_SPRING_JDBC = ClassUtils.isPresent(
            "org.springframework.jdbc.datasource.DelegatingDataSource", LockerFactory.class.getClassLoader());

    Locker open() {
        String at = Objects.requireNonNullElse(properties.at(), "");
        LockerProperties.Connection use = properties.use();
        if (at.isBlank() == (use == null)) {
            throw new IllegalStateException("Set either locker.at to an address such as redis://localhost,"
                    + " or locker.use to data-source or redis.");
        }
        if (use == null && properties.namespace() != null) {
            throw new IllegalStateException(
                    "locker.namespace goes with locker.use; an address has its own schema or prefix.");
        }
        try {
            return retrying(
                    () -> use == null ? Locker.open(at, options) : openOn(use),
                    properties.startupTimeout(),
                    options.time());
        } catch (NoClassDefFoundError missing) {
            throw driverMissing(missing);
        } catch (RuntimeException e) {
            throw e.getCause() instanceof NoClassDefFoundError missing ? driverMissing(missing) : e;
        }
    }

    /** The backend may be starting too, and the first request of a JVM that has little processor time is slow. */
    static <T> T retrying(Supplier<T> attempt, Duration timeout, TimeSource time) {
        long giveUpAt = time.nanos() + timeout.toNanos();
        while (true) {
            try {
                return attempt.get();
            } catch (BackendUnavailableException e) {
                if (!e.mayPass()
                        || time.nanos() - giveUpAt >= 0
                        || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                boolean unused = time.await(time.nanos() + PAUSE.toNanos(), new CompletableFuture<>());
            }
        }
    }

    private static IllegalStateException driverMissing(NoClassDefFoundError missing) {
        return new IllegalStateException(
                "The backend's driver is missing; add spring-boot-starter-data-redis, org.postgresql:postgresql"
                        + " or org.xerial:sqlite-jdbc. missing=" + missing.getMessage(),
                missing);
    }

    private Locker openOn(LockerProperties.Connection use) {
        String namespace = Objects.requireNonNullElse(properties.namespace(), "locker");
        if (use == LockerProperties.Connection.REDIS) {
            // Until a bean exists, Spring knows only the type that its method declares.
            var unused = beans.getBeansOfType(RedisConnectionFactory.class);
            return Locker.open(
                    RedisAddressResolver.of(beans.getBean(LettuceConnectionFactory.class), namespace), options);
        }
        NamedBeanHolder<DataSource> pool = beans.resolveNamedBean(DataSource.class);
        beans.registerDependentBean(pool.getBeanName(), BEAN_NAME); // the client needs the pool to release its locks
        DataSource source =
                HAS_SPRING_JDBC ? ContextFreeDataSource.ifRouting(pool.getBeanInstance()) : pool.getBeanInstance();
        return Locker.using(
                PostgresOptions.defaults().withSchema(namespace).open(source, options.requestTimeout()), options);
    }
}
