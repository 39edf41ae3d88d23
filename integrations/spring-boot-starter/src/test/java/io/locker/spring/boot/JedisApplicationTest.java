package io.locker.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.spring.BootClass;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.TestCertificate;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.data.redis.connection.RedisClusterConfiguration;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.RedisSentinelConfiguration;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.jedis.JedisClientConfiguration;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;

/** An application that has Jedis instead of Lettuce. */
@Tag("ci")
class JedisApplicationTest {
    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withClassLoader(new FilteredClassLoader("io.lettuce", "io.netty"))
            .withPropertyValues("locker.lease=1h", "locker.request-timeout=5m", "spring.data.redis.timeout=5m")
            .withConfiguration(AutoConfigurations.of(
                    SslAutoConfiguration.class, BootClass.REDIS.type(), LockerAutoConfiguration.class));

    @Test
    void locksAreInTheApplicationsDatabase() {
        try (TestServer redis = TestServers.own(RedisLaunchConfig.PLAIN.with("--requirepass", "secret"))) {
            String url = "redis://:secret@127.0.0.1:" + redis.port() + "/3";
            for (String backend : List.of("locker.use=redis", "locker.at=" + url)) {
                runner.withPropertyValues(backend, "spring.data.redis.url=" + url)
                        .run(JedisApplicationTest::assertTheApplicationSeesALock);
            }
        }
    }

    @Test
    void theSslBundleIsUsed(@TempDir Path folder) {
        TestCertificate files = TestCertificate.make(folder, "san=ip:127.0.0.1");
        String certificate = files.certificate().toString();
        int tlsPort = TestServers.freePort();
        try (TestServer redis = TestServers.own(RedisLaunchConfig.PLAIN.with(
                "--tls-port",
                Integer.toString(tlsPort),
                "--tls-cert-file",
                certificate,
                "--tls-key-file",
                files.key().toString(),
                "--tls-ca-cert-file",
                certificate))) {
            assertThat(tlsPort).isNotEqualTo(redis.port());
            runner.withPropertyValues(
                            "locker.use=redis",
                            "spring.data.redis.host=127.0.0.1",
                            "spring.data.redis.port=" + tlsPort,
                            "spring.data.redis.ssl.bundle=cache",
                            "spring.ssl.bundle.pem.cache.truststore.certificate=file:" + certificate,
                            "spring.ssl.bundle.pem.cache.keystore.certificate=file:" + certificate,
                            "spring.ssl.bundle.pem.cache.keystore.private-key=file:" + files.key())
                    .run(JedisApplicationTest::assertTheApplicationSeesALock);
        }
    }

    @Test
    void sentinelsAndClusterNodesAreListed() {
        assertThat(address(new JedisConnectionFactory(new RedisClusterConfiguration(List.of("a:1", "b:2")))))
                .isEqualTo("redis://a:1,b:2?prefix=p");
        assertThat(address(new JedisConnectionFactory(new RedisSentinelConfiguration("main", Set.of("a:1")))))
                .isEqualTo("redis-sentinel://a:1/0?prefix=p&sentinelMasterId=main");
    }

    @Test
    void settingsThatCannotBeReadStopTheStart() {
        for (JedisClientConfiguration client : List.of(
                JedisClientConfiguration.builder()
                        .customize(jedis -> jedis.ssl(true))
                        .build(),
                JedisClientConfiguration.builder()
                        .useSsl()
                        .sslSocketFactory((SSLSocketFactory) SSLSocketFactory.getDefault())
                        .build())) {
            runner.withPropertyValues("locker.use=redis")
                    .withBean(
                            RedisConnectionFactory.class,
                            () -> new JedisConnectionFactory(new RedisStandaloneConfiguration("127.0.0.1", 1), client))
                    .run(context -> assertThat(context).getFailure().hasMessageContaining("set locker.at instead"));
        }
    }

    private static String address(JedisConnectionFactory factory) {
        StaticListableBeanFactory beans = new StaticListableBeanFactory();
        beans.addBean("redis", factory);
        return RedisAddressResolver.of(JedisFactoryReader.read(beans), "p");
    }

    private static void assertTheApplicationSeesALock(ApplicationContext context) throws InterruptedException {
        assertThat(context.getBean(RedisConnectionFactory.class)).isInstanceOf(JedisConnectionFactory.class);
        try (Hold hold = context.getBean(Locker.class).lock("a").acquire()) {
            assertThat(context.getBean(StringRedisTemplate.class).hasKey("{locker}:l:" + hold.name()))
                    .isTrue();
        }
    }
}
