package io.locker.spring.boot;

import io.locker.internal.framework.PropertyLookup;
import io.locker.internal.framework.UnknownProperties;
import io.locker.internal.framework.UnknownProperties.Unknown;
import io.locker.spring.method.Durations;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Reads what {@link LockerProperties} does not show: how a property was written, and where. */
record EnvironmentProperties(Environment environment) implements PropertyLookup {
    private static final ConfigurationPropertyName ROOT = nameOf("locker");
    private static final ConfigurationPropertyName OPTIONS = nameOf("locker.options");
    private static final List<ConfigurationPropertyName> KNOWN =
            LockerProperties.NAMES.stream().map(EnvironmentProperties::nameOf).toList();

    private static final List<String> DURATIONS = List.of(
            "locker.lease",
            "locker.wait-time",
            "locker.request-timeout",
            "locker.startup-timeout",
            "locker.shutdown-timeout",
            "locker.options.look-again",
            "locker.options.max-grant-pause",
            "locker.options.wait-timeout");

    /** Refuses a duration that needs a unit, and warns of unknown properties. */
    void check() {
        UnknownProperties.warn(unknown(), LockerProperties.NAMES);
        DURATIONS.forEach(name -> text(name).ifPresent(value -> Durations.requireUnit(name, value)));
    }

    @Override
    public Optional<String> written(String name) {
        return find(nameOf(name)).map(this::valueOf);
    }

    @Override
    public String sourceOf(String name) {
        return find(nameOf(name)).map(EnvironmentProperties::originOf).orElse("unknown");
    }

    @Override
    public int comparePrecedence(String name, String other) {
        return Long.compare(sourcesAbove(nameOf(other)), sourcesAbove(nameOf(name)));
    }

    /** Returns a handler that binds no empty property of Locker's, so that its default applies. */
    BindHandler skippingEmpty(BindHandler parent) {
        return new AbstractBindHandler(parent) {
            @Override
            public <T> @Nullable Bindable<T> onStart(
                    ConfigurationPropertyName name, Bindable<T> target, BindContext context) {
                return isKnown(name) && isEmpty(name) ? null : super.onStart(name, target, context);
            }
        };
    }

    private boolean isEmpty(ConfigurationPropertyName name) {
        return find(name).filter(property -> valueOf(property).isBlank()).isPresent()
                && sources()
                        .noneMatch(source -> source.containsDescendantOf(name) == ConfigurationPropertyState.PRESENT);
    }

    List<Unknown> unknown() {
        return sources()
                .flatMap(source -> source instanceof IterableConfigurationPropertySource names
                        ? names.stream().filter(ROOT::isAncestorOf).flatMap(name -> unknown(name, source).stream())
                        : Stream.empty())
                .toList();
    }

    /** The variable {@code LOCKER_WAIT_TIME} is listed as {@code locker.wait.time}, which a file must not write. */
    private static Optional<Unknown> unknown(ConfigurationPropertyName name, ConfigurationPropertySource source) {
        boolean isVariable = source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource;
        if (isKnown(name)
                || (isVariable
                        && LockerProperties.NAMES.stream()
                                .anyMatch(
                                        known -> nameOf(known.replace('-', '.')).equals(name)))) {
            return Optional.empty();
        }
        return Optional.ofNullable(source.getConfigurationProperty(name))
                .filter(property -> !property.getValue().toString().isBlank())
                .map(property -> new Unknown(name.toString(), originOf(property), isVariable));
    }

    private static boolean isKnown(ConfigurationPropertyName name) {
        return KNOWN.contains(name) || OPTIONS.isAncestorOf(name);
    }

    private String valueOf(ConfigurationProperty property) {
        return String.valueOf(
                new PropertySourcesPlaceholdersResolver(environment).resolvePlaceholders(property.getValue()));
    }

    private static String originOf(ConfigurationProperty property) {
        return Objects.toString(property.getOrigin(), "unknown");
    }

    private Optional<ConfigurationProperty> find(ConfigurationPropertyName name) {
        return sources()
                .flatMap(source -> Stream.ofNullable(source.getConfigurationProperty(name)))
                .findFirst();
    }

    private long sourcesAbove(ConfigurationPropertyName name) {
        return sources()
                .takeWhile(source -> source.getConfigurationProperty(name) == null)
                .count();
    }

    private Stream<ConfigurationPropertySource> sources() {
        return StreamSupport.stream(
                ConfigurationPropertySources.get(environment).spliterator(), false);
    }

    private static ConfigurationPropertyName nameOf(String name) {
        return ConfigurationPropertyName.adapt(name, '.');
    }
}
