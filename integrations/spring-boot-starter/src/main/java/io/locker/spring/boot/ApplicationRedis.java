package io.locker.spring.boot;

import io.locker.api.BackendUnavailableException;
import io.locker.redis.RedisOptions;
import io.locker.spi.StoreBackend;
import java.time.Duration;
import java.util.Collection;
import java.util.Objects;
import java.util.function.Supplier;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.util.ClassUtils;

/** Opens the backend for {@code locker.use=redis}, with the TLS settings and credentials of the application. */
final class ApplicationRedis {
    private ApplicationRedis() {}

    static Supplier<StoreBackend> opener(
            ConfigurableListableBeanFactory beans, LockerProperties properties, Duration requestTimeout) {
        RedisFactorySettings settings = settings(beans);
        StringBuilder address = new StringBuilder(
                RedisAddressResolver.of(settings, Objects.requireNonNullElse(properties.namespace(), "locker")));
        properties
                .backendOptions("allowEviction", "maxGrantPause", "waitTimeout", "passwordFile")
                .forEach((name, value) -> address.append(RedisAddressResolver.parameter(name, value)));
        RedisOptions options = settings.options();
        return () -> {
            try {
                return options.open(address.toString(), requestTimeout);
            } catch (BackendUnavailableException e) {
                throw new BackendUnavailableException(withPropertyNames(e), e);
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(
                        "The value of locker.options or locker.namespace is invalid. why=" + e.getMessage(), e);
            }
        };
    }

    private static RedisFactorySettings settings(ConfigurableListableBeanFactory beans) {
        ClassLoader loader = beans.getBeanClassLoader();
        if (!ClassUtils.isPresent("org.springframework.data.redis.connection.RedisConnectionFactory", loader)) {
            throw new IllegalStateException(
                    "locker.use=redis needs Spring Data Redis; add spring-boot-starter-data-redis, or set locker.at.");
        }
        // Until a bean exists, Spring knows only the type that its method declares.
        Collection<?> factories =
                beans.getBeansOfType(RedisConnectionFactory.class).values();
        if (ClassUtils.isPresent("io.lettuce.core.RedisClient", loader) && has(beans, LettuceConnectionFactory.class)) {
            return LettuceFactoryReader.read(beans.getBean(LettuceConnectionFactory.class));
        }
        if (ClassUtils.isPresent("redis.clients.jedis.Jedis", loader) && has(beans, JedisConnectionFactory.class)) {
            return JedisFactoryReader.read(beans);
        }
        throw new IllegalStateException("locker.use=redis needs a LettuceConnectionFactory or a JedisConnectionFactory;"
                + " with another client, set locker.at to the server's address instead. found="
                + factories.stream()
                        .map(each -> each.getClass().getSimpleName())
                        .toList());
    }

    private static boolean has(ConfigurableListableBeanFactory beans, Class<?> type) {
        return BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, type).length > 0;
    }

    /** The backend's advice refers to an address, which this application does not have. */
    private static String withPropertyNames(RuntimeException failure) {
        return String.valueOf(failure.getMessage())
                .replaceAll("(\\w+=\\w+) to the address", "locker.options.$1 to the properties")
                .replace("prefix in the address", "locker.namespace")
                .replace("the path of the address", "spring.data.redis.database")
                .replaceAll("the address(, as in \\S+(?=\\.))?", "spring.data.redis.*");
    }
}
