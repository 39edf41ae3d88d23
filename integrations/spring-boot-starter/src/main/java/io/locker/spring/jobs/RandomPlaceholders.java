package io.locker.spring.jobs;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.PropertySourcesPropertyResolver;

/** Finds <code>${random...}</code> in a text, or in the properties that the text refers to. */
final class RandomPlaceholders {
    private static final String PREFIX = "random.";

    private RandomPlaceholders() {}

    /** Returns the name of the first random value that Spring looks up for the text. An unused default has none. */
    static Optional<String> firstIn(String text, Environment environment) {
        List<String> requested = new ArrayList<>();
        MutablePropertySources sources = environment instanceof ConfigurableEnvironment configurable
                ? new MutablePropertySources(configurable.getPropertySources())
                : new MutablePropertySources();
        sources.addFirst(new PropertySource<Object>(RandomPlaceholders.class.getName()) {
            @Override
            public @Nullable Object getProperty(String property) {
                requested.add(property);
                return null;
            }
        });
        new PropertySourcesPropertyResolver(sources).resolvePlaceholders(text);
        return requested.stream().filter(name -> name.startsWith(PREFIX)).findFirst();
    }
}
