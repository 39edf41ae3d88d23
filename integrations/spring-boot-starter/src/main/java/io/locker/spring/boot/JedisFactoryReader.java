package io.locker.spring.boot;

import io.locker.redis.RedisOptions;
import java.security.NoSuchAlgorithmException;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.core.env.Environment;
import org.springframework.data.redis.connection.RedisConfiguration;
import org.springframework.data.redis.connection.jedis.JedisClientConfiguration;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.util.StringUtils;

/** Reads the settings of a {@link JedisConnectionFactory}. Loaded only if the application has Jedis. */
final class JedisFactoryReader {
    private JedisFactoryReader() {}

    static RedisFactorySettings read(ListableBeanFactory beans) {
        JedisConnectionFactory factory = beans.getBean(JedisConnectionFactory.class);
        JedisClientConfiguration client = factory.getClientConfiguration();
        if (client.getCustomizer().isPresent()) {
            // It may replace the login, the database or the use of TLS.
            throw new IllegalStateException("locker.use=redis cannot see what a JedisClientConfigBuilderCustomizer"
                    + " changes; set locker.at instead.");
        }
        RedisConfiguration servers = Stream.<RedisConfiguration>of(
                        factory.getSentinelConfiguration(),
                        factory.getClusterConfiguration(),
                        factory.getStandaloneConfiguration())
                .filter(Objects::nonNull)
                .findFirst()
                .orElseThrow();
        RedisOptions options = RedisOptions.defaults();
        if (client.isUseSsl() && client.getSslSocketFactory().isPresent()) {
            options = options.withSslContext(
                    sslContext(beans), client.getSslParameters().orElseGet(SSLParameters::new));
        }
        return new RedisFactorySettings(servers, client.isUseSsl(), options);
    }

    /** The factory has only an {@code SSLSocketFactory}, which does not reveal the context that it came from. */
    private static SSLContext sslContext(ListableBeanFactory beans) {
        Binder properties = Binder.get(beans.getBean(Environment.class));
        String bundle =
                properties.bind("spring.data.redis.ssl.bundle", String.class).orElse("");
        if (StringUtils.hasLength(bundle)) {
            return beans.getBean(SslBundles.class).getBundle(bundle).createSslContext();
        }
        if (Boolean.TRUE.equals(
                properties.bind("spring.data.redis.ssl.enabled", Boolean.class).orElse(false))) {
            try {
                return SSLContext.getDefault();
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException("The JVM's TLS settings are unusable; check javax.net.ssl.*.", e);
            }
        }
        throw new IllegalStateException("locker.use=redis cannot use the SSLSocketFactory of a JedisConnectionFactory;"
                + " set spring.data.redis.ssl.bundle, or set locker.at instead.");
    }
}
