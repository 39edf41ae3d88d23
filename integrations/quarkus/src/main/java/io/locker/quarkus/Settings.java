package io.locker.quarkus;

import io.locker.LockerOptions;
import io.locker.api.LockName;
import io.locker.internal.framework.BackendChoice;
import io.locker.internal.framework.PropertyLookup;
import io.locker.internal.framework.UnknownProperties;
import io.locker.spi.DurationParser;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.eclipse.microprofile.config.Config;

/** The properties {@code locker.*}. An invalid value causes an {@link IllegalArgumentException} that names it. */
@Singleton
final class Settings {
    static final List<String> NAMES = List.of(
            "locker.at",
            "locker.use",
            "locker.data-source",
            "locker.namespace",
            "locker.store",
            "locker.lease",
            "locker.wait-time",
            "locker.request-timeout",
            "locker.startup-timeout",
            "locker.shutdown-timeout",
            "locker.holder",
            "locker.application",
            "locker.end-frozen-transactions",
            "locker.health-lock",
            "locker.required-for-readiness");

    private static final Duration DEFAULT_STARTUP_TIMEOUT = Duration.ofSeconds(15);

    private final PropertyLookup properties;

    /** Warns before any value is read, because a mistyped name may be the reason why the start fails. */
    @Inject
    Settings(Config config) {
        ConfigProperties configured = new ConfigProperties(config);
        UnknownProperties.warn(configured.unknown(NAMES), NAMES);
        properties = configured;
    }

    /** Takes properties that all have the same source. */
    Settings(Function<String, Optional<String>> values) {
        properties = new OneSource(values);
    }

    private record OneSource(Function<String, Optional<String>> values) implements PropertyLookup {
        @Override
        public Optional<String> written(String name) {
            return values.apply(name);
        }

        @Override
        public String sourceOf(String name) {
            return "the program";
        }

        @Override
        public int comparePrecedence(String name, String other) {
            return 0;
        }
    }

    /** Reports an invalid value when the application starts, if it would otherwise be read much later. */
    void check(@Observes Startup event) {
        waitTime();
        shutdownTimeout();
        healthLock();
        requiredForReadiness();
        endsFrozenTransactions();
    }

    /** Returns the address, or nothing if the locks are in a data source. Nothing is guessed. */
    Optional<String> address() {
        Optional<String> use = text("locker.use");
        if (use.isPresent() && !use.get().equals("data-source")) {
            throw new IllegalArgumentException(
                    "locker.use must be data-source; for any other backend, set locker.at. found=" + use.get());
        }
        return BackendChoice.address(
                properties, "data-source", List.of("locker.data-source", "locker.namespace", "locker.store"));
    }

    Optional<String> dataSource() {
        return text("locker.data-source");
    }

    Optional<String> namespace() {
        return text("locker.namespace");
    }

    Optional<String> store() {
        return text("locker.store");
    }

    LockerOptions clientOptions() {
        LockerOptions options = LockerOptions.defaults();
        options = apply("locker.lease", duration("locker.lease"), options::withLease)
                .orElse(options);
        options = apply("locker.request-timeout", duration("locker.request-timeout"), options::withRequestTimeout)
                .orElse(options);
        return apply("locker.holder", text("locker.holder"), options::withHolder)
                .orElse(options);
    }

    private static <T> Optional<LockerOptions> apply(
            String name, Optional<T> value, Function<T, LockerOptions> option) {
        try {
            return value.map(option);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(e.getMessage() + " setting=" + name, e);
        }
    }

    Optional<Duration> waitTime() {
        return duration("locker.wait-time");
    }

    Duration startupTimeout() {
        return duration("locker.startup-timeout").orElse(DEFAULT_STARTUP_TIMEOUT);
    }

    Optional<Duration> shutdownTimeout() {
        return duration("locker.shutdown-timeout");
    }

    Optional<String> application() {
        return text("locker.application").or(() -> text("quarkus.application.name"));
    }

    LockName healthLock() {
        return LockName.encode(text("locker.health-lock").orElse("locker/health"));
    }

    boolean requiredForReadiness() {
        return flag("locker.required-for-readiness", "false");
    }

    boolean endsFrozenTransactions() {
        return flag("locker.end-frozen-transactions", "true");
    }

    private boolean flag(String name, String unlessSet) {
        String value = text(name).orElse(unlessSet);
        if (!value.matches("(?i)true|false")) {
            throw new IllegalArgumentException(name + " must be true or false. found=" + value);
        }
        return Boolean.parseBoolean(value);
    }

    Optional<String> text(String name) {
        return properties.text(name);
    }

    private Optional<Duration> duration(String name) {
        return text(name).flatMap(value -> parseDuration(name, value));
    }

    /** Parses the value of a property or an attribute; an empty text is no value. */
    static Optional<Duration> parseDuration(String name, String text) {
        Optional<Duration> duration = DurationParser.parse(text, TimeUnit.SECONDS);
        if (duration.isEmpty() && !text.isEmpty()) {
            throw new IllegalArgumentException("The value must be a duration such as " + DurationParser.EXAMPLES
                    + ". setting=" + name + " found=" + text);
        }
        return duration;
    }
}
