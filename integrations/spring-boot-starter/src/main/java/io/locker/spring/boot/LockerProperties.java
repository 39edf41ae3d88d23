package io.locker.spring.boot;

import io.locker.LockerOptions;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.StringUtils;

/** The properties {@code locker.*}; {@code spring-configuration-metadata.json} describes them. */
@ConfigurationProperties("locker")
record LockerProperties(
        @Nullable String at,
        @Nullable Connection use,
        @Nullable String namespace,
        @Nullable Duration lease,
        @Nullable Duration requestTimeout,
        @DefaultValue("15s") Duration startupTimeout,
        @Nullable String holder,
        @DefaultValue("true") boolean keepLocks,
        @DefaultValue("locker/health") String healthLock) {

    /** A connection that the application has anyway. */
    enum Connection {
        DATA_SOURCE,
        REDIS
    }

    LockerOptions options(@Nullable String application) {
        LockerOptions defaults = LockerOptions.defaults();
        String process = StringUtils.hasText(application)
                ? StringUtils.truncate(application + " on " + defaults.holder(), 180)
                : defaults.holder();
        return defaults.withLease(Objects.requireNonNullElse(lease, defaults.lease()))
                .withRequestTimeout(Objects.requireNonNullElse(requestTimeout, defaults.requestTimeout()))
                .withHolder(Objects.requireNonNullElse(holder, process))
                .withKeptLocks(keepLocks);
    }
}
