package io.locker.spring.boot;

import io.locker.spi.BackendUri;
import io.r2dbc.spi.ConnectionFactory;
import io.r2dbc.spi.ConnectionFactoryOptions;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.r2dbc.OptionsCapableConnectionFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Finds the address for {@code locker.use=r2dbc}: the application's database, which Locker reaches through JDBC. */
final class ApplicationR2dbc {
    private ApplicationR2dbc() {}

    static BackendUri address(ConfigurableListableBeanFactory beans, LockerProperties properties) {
        ClassLoader loader = beans.getBeanClassLoader();
        if (!ClassUtils.isPresent(LockerProperties.Connection.R2DBC.beanType, loader)) {
            throw new IllegalStateException(
                    "locker.use=r2dbc needs R2DBC; add spring-boot-starter-data-r2dbc, or set locker.at instead.");
        }
        ConnectionFactoryOptions options = ofFactory(beans)
                .or(() -> ofDetails(beans))
                .orElseThrow(() -> new IllegalStateException("locker.use=r2dbc cannot read the application's R2DBC"
                        + " settings; set spring.r2dbc.url, build the only or primary ConnectionFactory with Spring"
                        + " Boot's ConnectionFactoryBuilder, or set locker.at instead."));
        BackendUri address = new R2dbcAddress(options, loader).toUri(properties);
        boolean postgres = address.scheme().equals("postgresql");
        if (!ClassUtils.isPresent(postgres ? "org.postgresql.Driver" : "org.mariadb.jdbc.Driver", loader)) {
            throw new IllegalStateException("locker.use=r2dbc also needs a JDBC driver; add it to the application."
                    + " artifact=" + (postgres ? "org.postgresql:postgresql" : "org.mariadb.jdbc:mariadb-java-client"));
        }
        return address;
    }

    /** The factory comes first, because it also has what the application's customizers have changed. */
    private static Optional<ConnectionFactoryOptions> ofFactory(ConfigurableListableBeanFactory beans) {
        if (!ClassUtils.isPresent(
                "org.springframework.boot.r2dbc.OptionsCapableConnectionFactory", beans.getBeanClassLoader())) {
            return Optional.empty();
        }
        return Optional.ofNullable(
                        beans.getBeanProvider(ConnectionFactory.class).getIfUnique())
                .map(OptionsCapableConnectionFactory::unwrapFrom)
                .map(OptionsCapableConnectionFactory::getOptions);
    }

    /** The interface has different packages in Spring Boot 3 and 4. */
    private static Optional<ConnectionFactoryOptions> ofDetails(ConfigurableListableBeanFactory beans) {
        ClassLoader loader = beans.getBeanClassLoader();
        return Stream.of("autoconfigure.r2dbc", "r2dbc.autoconfigure")
                .map(part -> "org.springframework.boot." + part + ".R2dbcConnectionDetails")
                .filter(name -> ClassUtils.isPresent(name, loader))
                .<Class<?>>map(name -> ClassUtils.resolveClassName(name, loader))
                .flatMap(type -> Stream.ofNullable(beans.getBeanProvider(type).getIfUnique())
                        .map(details -> ReflectionUtils.invokeMethod(
                                ClassUtils.getMethod(type, "getConnectionFactoryOptions"), details)))
                .filter(Objects::nonNull)
                .map(ConnectionFactoryOptions.class::cast)
                .findFirst();
    }
}
