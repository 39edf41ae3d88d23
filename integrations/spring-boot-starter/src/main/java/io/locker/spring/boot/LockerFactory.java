package io.locker.spring.boot;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.internal.failure.RetryPolicy;
import io.locker.internal.framework.BackendChoice;
import io.locker.internal.framework.PropertyLookup;
import io.locker.internal.provider.BackendProviderLookup;
import io.locker.jdbc.mysql.MysqlBackendProvider;
import io.locker.jdbc.portable.JdbcBackendProvider;
import io.locker.jdbc.postgresql.PostgresBackendProvider;
import io.locker.mongodb.MongoBackendProvider;
import io.locker.redis.RedisBackendProvider;
import io.locker.spi.BackendProvider;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.spring.wiring.LockedPostProcessor;
import io.locker.start.Startup;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/** Opens the client where the properties say. It never guesses: a new dependency must not move the locks. */
record LockerFactory(
        LockerProperties properties,
        LockerOptions options,
        ConfigurableListableBeanFactory beans,
        BooleanSupplier contextStopped) {
    static final String BEAN_NAME = "locker";

    private static final Duration PAUSE = Duration.ofMillis(250);
    private static final Logger LOG = System.getLogger(LockerFactory.class.getName());

    /** The providers of stores that keep their data when they are closed. */
    private static final Pattern REOPENABLE =
            Pattern.compile("io\\.locker\\.(dynamodb|jdbc|kubernetes|mongodb|redis|zookeeper|etcd|nis)\\..*");

    Locker open(Environment environment) {
        PropertyLookup sources = new BoundProperties(properties, environment);
        String at = BackendChoice.address(sources, "data-source, r2dbc, mongo or redis", detailsOfUse())
                .orElse("");
        if (at.startsWith("memory:")) {
            return Locker.open(at, options);
        }
        LockerProperties.Connection use = properties.use();
        if (use != LockerProperties.Connection.DATA_SOURCE && properties.dataSource() != null) {
            throw sources.conflict(
                    "locker.data-source requires locker.use=data-source.",
                    "locker.data-source",
                    use == null ? BackendChoice.AT : BackendChoice.USE);
        }
        if (use != null && isTestWithout(use)) {
            LOG.log(
                    Level.WARNING,
                    "This test has no bean for locker.use, so its locks are in memory; the"
                            + " application would not start without that bean. missing=" + use.beanType);
            return Locker.open("memory:", options);
        }
        try {
            return use == null ? openAt(at, sources) : openStore(storeOn(use));
        } catch (NoClassDefFoundError missing) {
            throw driverMissing(missing);
        } catch (RuntimeException e) {
            if (e instanceof BackendUnavailableException down
                    && down.mayPass()
                    && properties.failFast()
                    && (use != null || lazyProviderOf(BackendUri.parse(at)).isPresent())) {
                throw new BackendUnavailableException(
                        down.getMessage() + " hint=To start while the backend is down, set locker.fail-fast=false.",
                        down);
            }
            throw e.getCause() instanceof NoClassDefFoundError missing
                            && !MixedVersionsFailureAnalyzer.isMissingFromLocker(missing)
                    ? driverMissing(missing)
                    : e;
        }
    }

    /** A test may exclude the connection's auto-configuration. A missing library is a mistake in the application. */
    private boolean isTestWithout(LockerProperties.Connection use) {
        ClassLoader loader = beans.getBeanClassLoader();
        return beans.containsBean(LockedPostProcessor.TEST_MARKER)
                && ClassUtils.isPresent(use.beanType, loader)
                && BeanFactoryUtils.beanNamesForTypeIncludingAncestors(
                                        beans, ClassUtils.resolveClassName(use.beanType, loader))
                                .length
                        == 0;
    }

    private List<String> detailsOfUse() {
        return Stream.concat(
                        Stream.of(BoundProperties.NAMESPACE),
                        properties.options().keySet().stream().map(BoundProperties.OPTION::concat))
                .toList();
    }

    private Locker openAt(String address, PropertyLookup sources) {
        BackendUri uri = BackendUri.parse(address);
        if (!properties.failFast()) {
            BackendProvider provider = lazyProviderOf(uri)
                    .orElseThrow(() -> sources.conflict(
                            "locker.fail-fast=false requires an SQL database, Redis, MongoDB, DynamoDB or Kubernetes;"
                                    + " increase locker.startup-timeout instead. scheme=" + uri.scheme(),
                            "locker.fail-fast",
                            BackendChoice.AT));
            return openStore(opener(provider, uri));
        }
        Supplier<Locker> plain = () -> RetryPolicy.retrying(
                () -> Locker.open(address, options), properties.startupTimeout(), PAUSE, options.time());
        try {
            return reopenableProviderOf(uri)
                    .map(provider -> openStore(opener(provider, uri)))
                    .orElseGet(plain);
        } catch (IncompatibleClassChangeError unsupportedLibrary) {
            return plain.get(); // fails in the same way, and explains the failure
        }
    }

    private Locker openStore(Supplier<StoreBackend> opener) {
        StoreBackend first = properties.failFast()
                ? RetryPolicy.retrying(opener, properties.startupTimeout(), PAUSE, options.time())
                : LazyStore.openUnlessDown(opener);
        return Locker.using(new LazyStore(first, opener, options, contextStopped), options);
    }

    private static IllegalStateException driverMissing(NoClassDefFoundError missing) {
        String name = String.valueOf(missing.getMessage());
        String artifact = name.startsWith("org/postgresql/")
                ? "org.postgresql:postgresql"
                : name.startsWith("org/sqlite/") ? "org.xerial:sqlite-jdbc" : "";
        return new IllegalStateException(
                "A library that the backend needs is missing; add it to the application. missing=" + name
                        + (artifact.isEmpty() ? "" : " artifact=" + artifact),
                missing);
    }

    private static Optional<BackendProvider> reopenableProviderOf(BackendUri uri) {
        return ServiceLoader.load(BackendProvider.class, Locker.class.getClassLoader()).stream()
                .filter(each -> REOPENABLE.matcher(each.type().getName()).matches())
                .map(ServiceLoader.Provider::get)
                .filter(each -> each.schemes().contains(uri.scheme()))
                .findFirst();
    }

    private static Optional<BackendProvider> lazyProviderOf(BackendUri uri) {
        if (Set.of("dynamodb", "kubernetes").contains(uri.scheme())) {
            // The application adds these, and the error names them.
            return Optional.of(BackendProviderLookup.forScheme(uri));
        }
        return Stream.<BackendProvider>of(
                        new PostgresBackendProvider(),
                        new MysqlBackendProvider(),
                        new JdbcBackendProvider(),
                        new MongoBackendProvider(),
                        new RedisBackendProvider())
                .filter(each -> each.schemes().contains(uri.scheme()))
                .findAny();
    }

    private Supplier<StoreBackend> opener(BackendProvider provider, BackendUri uri) {
        return () -> (StoreBackend) Startup.open(
                new BackendProvider.OpenRequest(uri, options.requestTimeout(), options.time()), provider::open);
    }

    private Supplier<StoreBackend> storeOn(LockerProperties.Connection use) {
        return switch (use) {
            case MONGO -> ApplicationMongo.opener(beans, properties, options.requestTimeout());
            case R2DBC -> {
                BackendUri uri = ApplicationR2dbc.address(beans, properties);
                yield opener(lazyProviderOf(uri).orElseThrow(), uri);
            }
            case REDIS -> ApplicationRedis.opener(beans, properties, options.requestTimeout());
            case DATA_SOURCE -> ApplicationDatabase.opener(beans, properties, options.requestTimeout());
        };
    }
}
