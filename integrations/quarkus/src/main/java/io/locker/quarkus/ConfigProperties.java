package io.locker.quarkus;

import io.locker.internal.framework.PropertyLookup;
import io.locker.internal.framework.UnknownProperties;
import io.locker.internal.framework.UnknownProperties.Unknown;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.SmallRyeConfig;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.spi.ConfigSource;

/**
 * The application's configuration, with the source and the profile of each property.
 *
 * <p>This class asks SmallRye Config for the source and the profile, which MicroProfile Config does not show.
 */
record ConfigProperties(Config config) implements PropertyLookup {

    @Override
    public Optional<String> written(String name) {
        return config.getOptionalValue(name, String.class);
    }

    @Override
    public String sourceOf(String name) {
        ConfigValue value = config.unwrap(SmallRyeConfig.class).getConfigValue(name);
        return describe(value.getNameProfiled(), Objects.toString(value.getLocation(), "unknown"));
    }

    /** Orders as Quarkus would order the values of one property: by their sources, and then by their profiles. */
    @Override
    public int comparePrecedence(String name, String other) {
        SmallRyeConfig values = config.unwrap(SmallRyeConfig.class);
        List<String> profiles = values.getProfiles();
        return Comparator.comparingInt(ConfigValue::getConfigSourceOrdinal)
                .thenComparingInt(value -> -value.getConfigSourcePosition())
                .thenComparingInt(value ->
                        value.getProfile() == null ? 0 : profiles.size() - profiles.indexOf(value.getProfile()))
                .compare(values.getConfigValue(name), values.getConfigValue(other));
    }

    /** Includes the profiles that are not active, so that a developer sees a mistake in that of production. */
    List<Unknown> unknown(Collection<String> known) {
        List<String> variables =
                known.stream().map(ConfigProperties::variableOf).toList();
        List<Unknown> unknown = new ArrayList<>();
        for (ConfigSource source : config.getConfigSources()) {
            boolean isVariable = hasVariables(source.getName());
            for (String written : new TreeSet<>(source.getPropertyNames())) {
                String name = written.replaceFirst("^%[^.]*\\.", "");
                if (name.startsWith(UnknownProperties.PREFIX)
                        && !(isVariable ? variables.contains(variableOf(name)) : known.contains(name))
                        && !Objects.toString(source.getValue(written), "").isBlank()) {
                    unknown.add(new Unknown(name, describe(written, source.getName()), isVariable));
                }
            }
        }
        return unknown;
    }

    private static String describe(String name, String source) {
        return (hasVariables(source) ? variableOf(name) : name) + " in " + source;
    }

    /** Goes by the name, which the file {@code .env} shares with the environment, because Quarkus wraps sources. */
    private static boolean hasVariables(String source) {
        return source.contains("EnvConfigSource");
    }

    private static String variableOf(String name) {
        return name.replaceAll("\\W", "_").toUpperCase(Locale.ROOT);
    }
}
