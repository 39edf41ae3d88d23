package io.locker.spring.boot;

import io.locker.internal.framework.BackendChoice;
import io.locker.internal.framework.PropertyLookup;
import java.util.Optional;
import org.springframework.core.env.Environment;

/**
 * The properties that choose the backend, as Spring Boot has bound them. The environment only tells their sources,
 * because it lacks the files of an application's own {@code PropertySourcesPlaceholderConfigurer}.
 */
record BoundProperties(LockerProperties bound, Environment environment) implements PropertyLookup {
    static final String NAMESPACE = "locker.namespace";
    static final String OPTION = "locker.options.";

    @Override
    public Optional<String> written(String name) {
        return switch (name) {
            case BackendChoice.AT -> Optional.ofNullable(bound.at());
            case BackendChoice.USE -> Optional.ofNullable(bound.use()).map(Enum::name);
            case NAMESPACE -> Optional.ofNullable(bound.namespace());
            default ->
                name.startsWith(OPTION)
                        ? Optional.ofNullable(bound.options().get(name.substring(OPTION.length())))
                        : new EnvironmentProperties(environment).written(name);
        };
    }

    @Override
    public String sourceOf(String name) {
        return new EnvironmentProperties(environment).sourceOf(name);
    }

    @Override
    public int comparePrecedence(String name, String other) {
        return new EnvironmentProperties(environment).comparePrecedence(name, other);
    }

    @Override
    public RuntimeException refusal(String message) {
        return new IllegalStateException(message);
    }
}
