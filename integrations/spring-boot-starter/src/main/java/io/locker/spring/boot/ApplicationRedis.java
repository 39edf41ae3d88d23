package io.locker.spring.boot;

import io.lettuce.core.ClientOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.redis.RedisOptions;
import io.locker.spi.StoreBackend;
import java.time.Duration;
import java.util.Collection;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.data.redis.connection.RedisConfiguration;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.RedisSentinelConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.connection.lettuce.RedisCredentialsProviderFactory;

/** Opens the backend for {@code locker.use=redis}, with the TLS settings and credentials of the application. */
final class ApplicationRedis {
    private ApplicationRedis() {}

    static Supplier<StoreBackend> opener(
            ListableBeanFactory beans, LockerProperties properties, Duration requestTimeout) {
        // Until a bean exists, Spring knows only the type that its method declares.
        Collection<RedisConnectionFactory> factories =
                beans.getBeansOfType(RedisConnectionFactory.class).values();
        if (BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, LettuceConnectionFactory.class).length == 0) {
            throw RedisRequirements.noLettuceFactory(" found="
                    + factories.stream()
                            .map(each -> each.getClass().getSimpleName())
                            .toList());
        }
        LettuceConnectionFactory factory = beans.getBean(LettuceConnectionFactory.class);
        StringBuilder address = new StringBuilder(
                RedisAddressResolver.of(factory, Objects.requireNonNullElse(properties.namespace(), "locker")));
        properties
                .backendOptions("allowEviction", "waitTimeout", "passwordFile")
                .forEach((name, value) -> address.append(RedisAddressResolver.parameter(name, value)));
        RedisOptions options = options(factory);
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

    private static RedisOptions options(LettuceConnectionFactory factory) {
        LettuceClientConfiguration client = factory.getClientConfiguration();
        RedisOptions options = client.getClientOptions()
                .map(ClientOptions::getSslOptions)
                // Without a bundle, the backend's own defaults apply: they include Java's key store properties.
                .filter(ssl -> factory.isUseSsl() && !ssl.equals(ClientOptions.DEFAULT_SSL_OPTIONS))
                .map(RedisOptions.defaults()::withSslOptions)
                .orElse(RedisOptions.defaults());
        RedisCredentialsProviderFactory credentials =
                client.getRedisCredentialsProviderFactory().orElse(null);
        if (credentials == null) {
            return options;
        }
        RedisConfiguration servers = RedisAddressResolver.servers(factory);
        options = Optional.ofNullable(credentials.createCredentialsProvider(servers))
                .map(options::withCredentials)
                .orElse(options);
        return servers instanceof RedisSentinelConfiguration sentinels
                ? options.withSentinelCredentials(credentials.createSentinelCredentialsProvider(sentinels))
                : options;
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
