package io.locker.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** What the starter says if the properties do not lead to one usable connection. */
class BackendChoiceTest {
    private final ApplicationContextRunner runner =
            new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(LockerAutoConfiguration.class));

    @Test
    void anotherRedisClientIsToldToSetAnAddress() {
        Object factory = Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {RedisConnectionFactory.class},
                (proxy, method, arguments) -> method.invoke(this, arguments));
        runner.withBean(RedisConnectionFactory.class, () -> (RedisConnectionFactory) factory)
                .withPropertyValues("locker.use=redis")
                .run(context -> assertThat(context).getFailure().hasMessageContaining("another client, set locker.at"));
    }

    @Test
    void withoutSpringDataRedisTheMessageNamesItsStarter() {
        runner.withClassLoader(new FilteredClassLoader("org.springframework.data.redis"))
                .withPropertyValues("locker.use=redis")
                .run(context ->
                        assertThat(context).getFailure().hasMessageContaining("add spring-boot-starter-data-redis"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "data-source | ''     | set locker.data-source to the name of one. known=[orders, reports]",
                "data-source | report | found=report known=[orders, reports]",
                "data-source | text   | must name a DataSource bean",
                "redis       | orders | requires locker.use=data-source"
            })
    void anUnclearDataSourceStopsTheStart(String use, String name, String advice) {
        runner.withBean("orders", DataSource.class, () -> new DriverManagerDataSource("jdbc:h2:mem:"))
                .withBean("reports", DataSource.class, () -> new DriverManagerDataSource("jdbc:h2:mem:"))
                .withBean("text", String.class, () -> "")
                .withPropertyValues("locker.use=" + use, "locker.data-source=" + name)
                .run(context -> assertThat(context).getFailure().hasMessageContaining(advice));
    }
}
