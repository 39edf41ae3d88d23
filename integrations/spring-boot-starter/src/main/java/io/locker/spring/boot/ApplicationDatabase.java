package io.locker.spring.boot;

import io.locker.api.BackendUnavailableException;
import io.locker.api.NotPermittedException;
import io.locker.internal.sql.SqlProduct;
import io.locker.jdbc.choice.OtherStore;
import io.locker.jdbc.choice.StoreKind;
import io.locker.jdbc.connection.ProductName;
import io.locker.jdbc.mysql.MysqlOptions;
import io.locker.jdbc.portable.JdbcOptions;
import io.locker.jdbc.postgresql.PostgresOptions;
import io.locker.spi.StoreBackend;
import java.sql.Driver;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.NoUniqueBeanDefinitionException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.NamedBeanHolder;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.core.convert.support.DefaultConversionService;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/** Opens the backend for {@code locker.use=data-source}. The backend keeps its connections out of the pool's reach. */
final class ApplicationDatabase {
    private static final String PORTABLE_OPTIONS =
            "With the portable store, locker.options accepts only connections and store.";
    private static final boolean HAS_SPRING_JDBC = ClassUtils.isPresent(
            "org.springframework.jdbc.datasource.DelegatingDataSource", ApplicationDatabase.class.getClassLoader());

    private ApplicationDatabase() {}

    /** Returns whether a database that cannot be reached must be PostgreSQL, because no other server has a driver. */
    static boolean hasOnlyPostgresDriver() {
        try {
            return ServiceLoader.load(Driver.class, ApplicationDatabase.class.getClassLoader()).stream()
                    .allMatch(driver -> driver.type().getName().matches("org\\.(postgresql|sqlite)\\..*"));
        } catch (ServiceConfigurationError | LinkageError brokenDriver) {
            return false;
        }
    }

    static Supplier<StoreBackend> opener(
            ConfigurableListableBeanFactory beans, LockerProperties properties, Duration requestTimeout) {
        Map<String, String> given =
                properties.backendOptions("connections", "listen", "lookAgain", "maxGrantPause", StoreKind.PARAMETER);
        boolean selectsPortable = StoreKind.selectsPortable("locker.options.store", given.remove(StoreKind.PARAMETER));
        String connections = given.remove("connections");
        if (connections != null && !connections.matches("[1-9][0-9]?|100")) {
            throw new IllegalStateException(
                    "locker.options.connections must be between 1 and 100. found=" + connections);
        }
        if (selectsPortable && !given.isEmpty()) {
            throw new BoundProperties(properties, beans.getBean(Environment.class))
                    .conflict(
                            PORTABLE_OPTIONS + " found=" + given.keySet(),
                            "locker.options.store",
                            "locker.options." + given.keySet().iterator().next());
        }
        String namespace = Objects.requireNonNullElse(properties.namespace(), "locker");
        PostgresOptions options = options(given);
        NamedBeanHolder<DataSource> pool = choose(beans, properties.dataSource());
        // The client may need the data source to release its locks.
        beans.registerDependentBean(pool.getBeanName(), LockerFactory.BEAN_NAME);
        DataSource source =
                HAS_SPRING_JDBC ? ContextFreeDataSource.ifRouting(pool.getBeanInstance()) : pool.getBeanInstance();
        int limit = connections == null ? MysqlOptions.defaults().connections() : Integer.parseInt(connections);
        // An unreachable database is asked again when the backend opens.
        Optional<SqlProduct> known = productIfReachable(source)
                .or(() -> Optional.of(SqlProduct.POSTGRESQL).filter(only -> hasOnlyPostgresDriver()));
        Supplier<StoreBackend> portable =
                () -> portableOptions(given, namespace, limit).open(source, requestTimeout);
        Supplier<StoreBackend> byProduct = () -> switch (known.orElseGet(() -> ProductName.of(source))) {
            case POSTGRESQL -> options.withSchema(namespace).open(source, requestTimeout, limit);
            case MYSQL -> mysqlOptions(options.withSchema(namespace), limit).open(source, requestTimeout);
            default -> portable.get();
        };
        return selectsPortable ? portable : () -> OtherStore.follow(byProduct, product -> portable.get());
    }

    private static NamedBeanHolder<DataSource> choose(ConfigurableListableBeanFactory beans, @Nullable String name) {
        if (name == null || name.isBlank()) {
            try {
                return beans.resolveNamedBean(DataSource.class);
            } catch (NoUniqueBeanDefinitionException e) {
                // Without a cause, because Boot would replace the message with its advice on @Primary.
                throw new IllegalStateException(
                        "The application has several DataSource beans; set locker.data-source to the name of one."
                                + " known=" + e.getBeanNamesFound());
            } catch (NoSuchBeanDefinitionException none) {
                throw new IllegalStateException(
                        "locker.use=data-source needs a DataSource bean; configure one, or set locker.at instead.");
            }
        }
        if (!beans.containsBean(name) || !(beans.getBean(name) instanceof DataSource source)) {
            throw new IllegalStateException("locker.data-source must name a DataSource bean. found=" + name + " known="
                    + List.of(BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, DataSource.class)));
        }
        return new NamedBeanHolder<>(name, source);
    }

    private static MysqlOptions mysqlOptions(PostgresOptions given, int connections) {
        if (!given.listening()) {
            throw new IllegalStateException("locker.options.listen applies only to PostgreSQL; remove it.");
        }
        Duration lookAgain = Objects.requireNonNullElse(
                given.lookAgain(), MysqlOptions.defaults().lookAgain());
        return new MysqlOptions(given.schema(), lookAgain, connections, given.maxGrantPause());
    }

    private static JdbcOptions portableOptions(Map<String, String> given, String prefix, int connections) {
        if (!given.isEmpty()) {
            throw new IllegalStateException(PORTABLE_OPTIONS + " found=" + given.keySet());
        }
        return JdbcOptions.defaults().withPrefix(prefix).withConnections(connections);
    }

    private static PostgresOptions options(Map<String, String> given) {
        PostgresOptions options = PostgresOptions.defaults();
        for (Map.Entry<String, String> option : given.entrySet()) {
            options = switch (option.getKey()) {
                case "listen" ->
                    options.withListening(Boolean.TRUE.equals(
                            DefaultConversionService.getSharedInstance().convert(option.getValue(), Boolean.class)));
                case "lookAgain" -> options.withLookAgain(DurationStyle.detectAndParse(option.getValue()));
                case "maxGrantPause" -> options.withMaxGrantPause(DurationStyle.detectAndParse(option.getValue()));
                default ->
                    throw new IllegalStateException(
                            "With a data source, locker.options accepts connections, store, listen, look-again and"
                                    + " max-grant-pause; configure the driver under spring.datasource. found="
                                    + option.getKey());
            };
        }
        return options;
    }

    private static Optional<SqlProduct> productIfReachable(DataSource source) {
        try {
            return Optional.of(ProductName.of(source));
        } catch (BackendUnavailableException | NotPermittedException unreachable) {
            return Optional.empty();
        }
    }
}
