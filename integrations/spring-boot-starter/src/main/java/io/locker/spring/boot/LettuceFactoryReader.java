package io.locker.spring.boot;

import io.lettuce.core.ClientOptions;
import io.locker.redis.RedisOptions;
import java.util.Objects;
import java.util.Optional;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.data.redis.connection.RedisConfiguration;
import org.springframework.data.redis.connection.RedisSentinelConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.connection.lettuce.RedisCredentialsProviderFactory;

/** Reads the settings of a {@link LettuceConnectionFactory}. Loaded only if the application has Lettuce. */
final class LettuceFactoryReader {
    private LettuceFactoryReader() {}

    static RedisFactorySettings read(LettuceConnectionFactory factory) {
        // No getter tells a list of replicas from a single server: getStandaloneConfiguration() would say localhost.
        RedisConfiguration servers = (RedisConfiguration) Objects.requireNonNullElse(
                new DirectFieldAccessor(factory).getPropertyValue("configuration"),
                factory.getStandaloneConfiguration());
        return new RedisFactorySettings(servers, factory.isUseSsl(), options(factory, servers));
    }

    private static RedisOptions options(LettuceConnectionFactory factory, RedisConfiguration servers) {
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
        options = Optional.ofNullable(credentials.createCredentialsProvider(servers))
                .map(options::withCredentials)
                .orElse(options);
        return servers instanceof RedisSentinelConfiguration sentinels
                ? options.withSentinelCredentials(credentials.createSentinelCredentialsProvider(sentinels))
                : options;
    }
}
