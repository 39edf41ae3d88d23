package io.locker.spring.boot;

import io.locker.LockerOptions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.StringUtils;

/** The properties {@code locker.*}; {@code spring-configuration-metadata.json} describes them. */
@ConfigurationProperties("locker")
record LockerProperties(
        @DefaultValue("true") boolean enabled,
        @Nullable String at,
        @Nullable Connection use,
        @Nullable String dataSource,
        @Nullable String namespace,
        @DefaultValue Map<String, String> options,
        @Nullable Duration lease,
        @Nullable Duration waitTime,
        @Nullable Duration requestTimeout,
        @DefaultValue("15s") Duration startupTimeout,
        @DefaultValue("20s") Duration shutdownTimeout,
        @DefaultValue("true") boolean failFast,
        @DefaultValue("true") boolean afterMigrations,
        @Nullable String holder,
        @Nullable String application,
        @DefaultValue("false") boolean keepLocks,
        @DefaultValue("true") boolean endFrozenTransactions,
        @DefaultValue("locker/health") String healthLock) {

    static final List<String> NAMES = List.of(
            "locker.enabled",
            "locker.at",
            "locker.use",
            "locker.data-source",
            "locker.namespace",
            "locker.options",
            "locker.lease",
            "locker.wait-time",
            "locker.request-timeout",
            "locker.startup-timeout",
            "locker.shutdown-timeout",
            "locker.fail-fast",
            "locker.after-migrations",
            "locker.holder",
            "locker.application",
            "locker.keep-locks",
            "locker.end-frozen-transactions",
            "locker.health-lock");

    /** A connection that the application has anyway. */
    enum Connection {
        DATA_SOURCE("javax.sql.DataSource"),
        MONGO("com.mongodb.client.MongoClient"),
        R2DBC("io.r2dbc.spi.ConnectionFactory"),
        REDIS("org.springframework.data.redis.connection.RedisConnectionFactory");

        final String beanType;

        Connection(String beanType) {
            this.beanType = beanType;
        }
    }

    /** Returns the backend's options under the names that they have in an address, however a property spells them. */
    Map<String, String> backendOptions(String... knownNames) {
        Map<String, String> named = new TreeMap<>();
        options.forEach((key, value) -> named.put(
                Stream.of(knownNames)
                        .filter(key.replaceAll("[-_.]", "")::equalsIgnoreCase)
                        .findAny()
                        .orElse(key),
                value));
        return named;
    }

    LockerOptions clientOptions(@Nullable String springName) {
        LockerOptions defaults = LockerOptions.defaults();
        String process = StringUtils.hasText(springName)
                ? StringUtils.truncate(springName + " on " + defaults.holder(), 180)
                : defaults.holder();
        return (lease == null ? defaults : defaults.withLease(lease))
                .withRequestTimeout(Objects.requireNonNullElse(requestTimeout, defaults.requestTimeout()))
                .withHolder(Objects.requireNonNullElse(holder, process))
                .withKeptLocks(keepLocks);
    }
}
