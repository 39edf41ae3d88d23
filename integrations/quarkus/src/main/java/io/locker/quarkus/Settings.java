package io.locker.quarkus;

import io.locker.LockerOptions;
import io.locker.api.LockName;
import io.locker.internal.framework.MemoryOverride;
import io.locker.spi.DurationParser;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.eclipse.microprofile.config.Config;

/** The properties {@code locker.*}. An invalid value causes an {@link IllegalArgumentException} that names it. */
@Singleton
final class Settings {
    private static final Duration DEFAULT_STARTUP_TIMEOUT = Duration.ofSeconds(15);

    private final Function<String, Optional<String>> properties;
    private final Comparator<String> precedence;

    @Inject
    Settings(Config config) {
        this(name -> config.getOptionalValue(name, String.class), new PropertyPrecedence(config));
    }

    /** Takes properties that all have the same source. */
    Settings(Function<String, Optional<String>> properties) {
        this(properties, Comparator.comparingInt(name -> 0));
    }

    private Settings(Function<String, Optional<String>> properties, Comparator<String> precedence) {
        this.precedence = precedence;
        this.properties = properties;
    }

    /** Reports an invalid value when the application starts, if it would otherwise be read much later. */
    void check(@Observes Startup event) {
        waitTime();
        shutdownTimeout();
        healthLock();
        requiredForReadiness();
    }

    /** Returns the address, or nothing if the locks are in a data source. Nothing is guessed. */
    Optional<String> address() {
        Optional<String> at = text("locker.at");
        Optional<String> use = text("locker.use");
        if (use.isPresent() && !use.get().equals("data-source")) {
            throw new IllegalArgumentException(
                    "locker.use must be data-source; for any other backend, set locker.at. found=" + use.get());
        }
        if (at.filter(address -> address.startsWith("memory:")).isPresent()) {
            return use.isEmpty() || MemoryOverride.applies(precedence) ? at : Optional.empty();
        }
        if (at.isPresent() == use.isPresent()) {
            throw new IllegalArgumentException(
                    "Set either locker.at to an address such as redis://localhost, or locker.use to data-source.");
        }
        if (at.isPresent() && (dataSource().isPresent() || namespace().isPresent() || store().isPresent())) {
            throw new IllegalArgumentException(
                    "locker.store, locker.data-source and locker.namespace require locker.use;"
                            + " an address has its own parameters.");
        }
        return at;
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

    LockName healthLock() {
        return LockName.encode(text("locker.health-lock").orElse("locker/health"));
    }

    boolean requiredForReadiness() {
        String value = text("locker.required-for-readiness").orElse("false");
        if (!value.matches("(?i)true|false")) {
            throw new IllegalArgumentException("locker.required-for-readiness must be true or false. found=" + value);
        }
        return Boolean.parseBoolean(value);
    }

    Optional<String> text(String name) {
        return properties.apply(name).map(String::strip).filter(value -> !value.isEmpty());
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
