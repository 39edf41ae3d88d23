package io.locker.quarkus;

import io.smallrye.config.ConfigValue;
import io.smallrye.config.SmallRyeConfig;
import java.util.Comparator;
import java.util.List;
import org.eclipse.microprofile.config.Config;

/** Orders the names of properties as Quarkus would order their values: by their sources, and then by their profiles. */
record PropertyPrecedence(Config config) implements Comparator<String> {

    @Override
    public int compare(String one, String other) {
        SmallRyeConfig values = config.unwrap(SmallRyeConfig.class);
        List<String> profiles = values.getProfiles();
        return Comparator.comparingInt(ConfigValue::getConfigSourceOrdinal)
                .thenComparingInt(value -> -value.getConfigSourcePosition())
                .thenComparingInt(value ->
                        value.getProfile() == null ? 0 : profiles.size() - profiles.indexOf(value.getProfile()))
                .compare(values.getConfigValue(one), values.getConfigValue(other));
    }
}
