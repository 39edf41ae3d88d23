package io.locker.spring.boot;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;

/** Names what an application lacks for locks in Redis. It refers to no class of Lettuce or Spring Data Redis. */
final class RedisRequirements {
    private RedisRequirements() {}

    /** Throws an {@link IllegalStateException} if a library is missing. */
    static void check(ConfigurableListableBeanFactory beans, boolean usesConnectionFactory) {
        ClassLoader loader = beans.getBeanClassLoader();
        if (usesConnectionFactory
                && !ClassUtils.isPresent("org.springframework.data.redis.connection.RedisConnectionFactory", loader)) {
            throw new IllegalStateException(
                    "locker.use=redis needs Spring Data Redis; add spring-boot-starter-data-redis, or set locker.at.");
        }
        if (ClassUtils.isPresent("io.lettuce.core.RedisClient", loader)) {
            return;
        }
        throw usesConnectionFactory
                ? noLettuceFactory("")
                : new IllegalStateException("Locker needs Lettuce for Redis; add io.lettuce:lettuce-core. If the"
                        + " application uses Jedis, also set spring.data.redis.client-type=jedis, or Spring Boot"
                        + " switches it to Lettuce.");
    }

    static IllegalStateException noLettuceFactory(String fields) {
        return new IllegalStateException("locker.use=redis needs a LettuceConnectionFactory. With Jedis, set locker.at"
                + " to the server's address instead, add io.lettuce:lettuce-core, and set"
                + " spring.data.redis.client-type=jedis, or Spring Boot switches the application to Lettuce." + fields);
    }
}
