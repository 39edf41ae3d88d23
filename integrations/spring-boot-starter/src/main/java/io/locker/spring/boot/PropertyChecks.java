package io.locker.spring.boot;

import io.locker.spring.method.Durations;
import java.util.Comparator;
import java.util.List;
import java.util.stream.StreamSupport;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.Environment;

/** Reads what {@link LockerProperties} does not show: how a property was written, and where. */
final class PropertyChecks {
    private static final List<String> DURATIONS = List.of(
            "locker.lease",
            "locker.wait-time",
            "locker.request-timeout",
            "locker.startup-timeout",
            "locker.shutdown-timeout",
            "locker.options.look-again",
            "locker.options.max-grant-pause",
            "locker.options.wait-timeout");

    private PropertyChecks() {}

    static void requireUnits(Environment environment) {
        Binder binder = Binder.get(environment);
        DURATIONS.forEach(name ->
                binder.bind(name, Object.class).ifBound(value -> Durations.requireUnit(name, value.toString())));
    }

    /** Orders the names of properties so that the one whose source overrides the other's is the greater. */
    static Comparator<String> precedenceIn(Environment environment) {
        return Comparator.comparingLong((String name) -> sourcesAbove(name, environment))
                .reversed();
    }

    private static long sourcesAbove(String name, Environment environment) {
        return StreamSupport.stream(
                        ConfigurationPropertySources.get(environment).spliterator(), false)
                .takeWhile(source -> source.getConfigurationProperty(ConfigurationPropertyName.of(name)) == null)
                .count();
    }
}
