package io.locker.spring;

import java.lang.reflect.Proxy;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.util.ClassUtils;

/**
 * The classes that have other names in Spring Boot 4 than in 3.5. The tests are compiled against the oldest Boot and
 * run on the newest too, so they must not import these.
 */
public enum BootClass {
    /** Configures the pool. */
    DATA_SOURCE("jdbc", "DataSourceAutoConfiguration"),
    /** Configures the pool's transaction manager. */
    DATA_SOURCE_TRANSACTIONS("jdbc", "DataSourceTransactionManagerAutoConfiguration"),
    /** Configures Flyway. */
    FLYWAY("flyway", "FlywayAutoConfiguration"),
    /** Configures the template for JDBC. */
    JDBC_TEMPLATE("jdbc", "JdbcTemplateAutoConfiguration"),
    /** The interface that changes Lettuce's settings. */
    LETTUCE_CUSTOMIZER("data.redis", "LettuceClientConfigurationBuilderCustomizer"),
    /** Configures Liquibase. */
    LIQUIBASE("liquibase", "LiquibaseAutoConfiguration"),
    /** Configures MongoDB's client. */
    MONGO("mongodb", "MongoAutoConfiguration", "mongo.MongoAutoConfiguration"),
    /** Configures Spring Data MongoDB. */
    MONGO_DATA("data.mongodb", "DataMongoAutoConfiguration", "data.mongo.MongoDataAutoConfiguration"),
    /** Configures R2DBC's connection factory. */
    R2DBC("r2dbc", "R2dbcAutoConfiguration"),
    /** The interface that supplies R2DBC's options. */
    R2DBC_CONNECTION_DETAILS("r2dbc", "R2dbcConnectionDetails"),
    /** The interface that changes R2DBC's options. */
    R2DBC_CUSTOMIZER("r2dbc", "ConnectionFactoryOptionsBuilderCustomizer"),
    /** Configures Spring Data Redis. */
    REDIS("data.redis", "DataRedisAutoConfiguration", "data.redis.RedisAutoConfiguration"),
    /** Configures transactional methods. */
    TRANSACTIONS("transaction", "TransactionAutoConfiguration");

    private final String newest;
    private final String oldest;

    BootClass(String module, String name) {
        this(module, name, module + "." + name);
    }

    BootClass(String module, String name, String oldest) {
        this.newest = "org.springframework.boot." + module + ".autoconfigure." + name;
        this.oldest = "org.springframework.boot.autoconfigure." + oldest;
    }

    /** {@return the class in the Boot that is running} */
    public Class<?> type() {
        return firstOf(newest, oldest);
    }

    /**
     * Adds a bean of this interface, which has one method.
     *
     * @param runner the application
     * @param function gets the method's argument, or the bean if it has none, and gives the method's result
     * @return the application with the bean
     */
    public ApplicationContextRunner addTo(ApplicationContextRunner runner, UnaryOperator<Object> function) {
        return add(runner, type(), function);
    }

    private static <T> ApplicationContextRunner add(
            ApplicationContextRunner runner, Class<T> type, UnaryOperator<Object> function) {
        Object bean = Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> method.getDeclaringClass() == Object.class
                        ? method.invoke(function, arguments)
                        : function.apply(arguments == null ? proxy : arguments[0]));
        return runner.withBean(type, () -> type.cast(bean));
    }

    /** Returns the first of these classes that exists. */
    static Class<?> firstOf(String... names) {
        ClassLoader loader = BootClass.class.getClassLoader();
        return Stream.of(names)
                .filter(name -> ClassUtils.isPresent(name, loader))
                .findFirst()
                .map(name -> ClassUtils.resolveClassName(name, loader))
                .orElseThrow();
    }
}
