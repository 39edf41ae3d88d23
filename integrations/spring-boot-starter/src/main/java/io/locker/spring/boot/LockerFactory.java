package io.locker.spring.boot;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.jdbc.mysql.MysqlBackendProvider;
import io.locker.jdbc.postgresql.PostgresBackendProvider;
import io.locker.redis.RedisBackendProvider;
import io.locker.spi.BackendProvider;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.spi.TimeSource;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/** Opens the client where the properties say. It never guesses: a new dependency must not move the locks. */
record LockerFactory(LockerProperties properties, LockerOptions options, ConfigurableListableBeanFactory beans) {
    static final String BEAN_NAME = "locker";
    private static final Duration PAUSE = Duration.ofMillis(250);
    private static final Logger LOG = System.getLogger(LockerFactory.class.getName());

    Locker open() {
        String at = Objects.requireNonNullElse(properties.at(), "");
        LockerProperties.Connection use = properties.use();
        if (at.startsWith("memory:")) {
            if (use != null) {
                LOG.log(
                        Level.WARNING,
                        "locker.at=memory: overrides locker.use; the locks apply only within this process.");
            }
            return Locker.open(at, options);
        }
        if (at.isBlank() == (use == null)) {
            throw new IllegalStateException("Set either locker.at to an address such as redis://localhost,"
                    + " or locker.use to data-source or redis.");
        }
        if (use == null && properties.namespace() != null) {
            throw new IllegalStateException(
                    "locker.namespace requires locker.use; an address has its own schema or prefix.");
        }
        if (use == null && !properties.options().isEmpty()) {
            throw new IllegalStateException("locker.options requires locker.use; an address has its own parameters.");
        }
        try {
            if (use == null && properties.failFast()) {
                return retrying(() -> Locker.open(at, options), properties.startupTimeout(), options.time());
            }
            Supplier<StoreBackend> store = use == null ? storeAt(at) : storeOn(use);
            return Locker.using(
                    properties.failFast()
                            ? retrying(store, properties.startupTimeout(), options.time())
                            : LazyStore.open(store, options),
                    options);
        } catch (NoClassDefFoundError missing) {
            throw driverMissing(missing);
        } catch (RuntimeException e) {
            throw e.getCause() instanceof NoClassDefFoundError missing ? driverMissing(missing) : e;
        }
    }

    /** The backend may be starting too, and the first request of a JVM that has little processor time is slow. */
    static <T> T retrying(Supplier<T> attempt, Duration timeout, TimeSource time) {
        long giveUpAt = time.nanos() + timeout.toNanos();
        while (true) {
            try {
                return attempt.get();
            } catch (BackendUnavailableException e) {
                if (!e.mayPass()
                        || time.nanos() - giveUpAt >= 0
                        || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                boolean unused = time.await(time.nanos() + PAUSE.toNanos(), new CompletableFuture<>());
            }
        }
    }

    private static IllegalStateException driverMissing(NoClassDefFoundError missing) {
        return new IllegalStateException(
                "The backend's driver is missing; add spring-boot-starter-data-redis, org.postgresql:postgresql"
                        + " or org.xerial:sqlite-jdbc. missing=" + missing.getMessage(),
                missing);
    }

    private Supplier<StoreBackend> storeAt(String address) {
        BackendUri uri = BackendUri.parse(address);
        BackendProvider provider = Stream.of(
                        new PostgresBackendProvider(), new MysqlBackendProvider(), new RedisBackendProvider())
                .filter(each -> each.schemes().contains(uri.scheme()))
                .findAny()
                .orElseThrow(() -> new IllegalStateException(
                        "locker.fail-fast=false requires PostgreSQL, MySQL or Redis; increase locker.startup-timeout"
                                + " instead. scheme="
                                + uri.scheme()));
        return () -> (StoreBackend)
                provider.open(new BackendProvider.OpenRequest(uri, options.requestTimeout(), options.time()));
    }

    private Supplier<StoreBackend> storeOn(LockerProperties.Connection use) {
        return switch (use) {
            case REDIS -> ApplicationRedis.opener(beans, properties, options.requestTimeout());
            case DATA_SOURCE -> ApplicationDatabase.opener(beans, properties, options.requestTimeout());
        };
    }
}
