package io.locker.quarkus;

import io.locker.Locker;
import io.locker.api.Election;
import io.locker.api.Leadership;
import io.locker.election.LeaderMethods;
import io.locker.internal.framework.LeaderRules;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.inject.Inject;
import jakarta.inject.Provider;
import jakarta.inject.Singleton;
import java.lang.reflect.Method;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;

/** Implements {@link WhileLeader}: hands the methods that {@link LeaderExtension} found to {@link LeaderMethods}. */
@Singleton
final class Leaders {
    private static final Pattern PROPERTY = Pattern.compile("\\$\\{([^{}:]+)(?::([^{}]*))?\\}");

    private final Provider<Locker> locker;
    private final Function<String, Optional<String>> properties;
    private final LeaderMethods methods;

    @Inject
    Leaders(Provider<Locker> locker, Config config, CurrentHolds holds, Event<Object> events) {
        this(locker, name -> config.getOptionalValue(name, String.class), holds, events::fire);
    }

    Leaders(
            Provider<Locker> locker,
            Function<String, Optional<String>> properties,
            CurrentHolds holds,
            Consumer<Object> events) {
        this.locker = locker;
        this.properties = properties;
        methods = new LeaderMethods(holds.runningCalls(), new Host(holds, events));
    }

    /** Runs after the application's own observers, whose work a leader may need. */
    void start(@Observes @Priority(Integer.MAX_VALUE) Startup event, LeaderExtension.LeaderBeans found) {
        // An alternative, such as a test's mock, takes the place of the bean that it extends.
        Set<Class<?>> joined = new HashSet<>();
        for (Class<?> type : found.classes()) {
            CDI.current()
                    .select(type, Any.Literal.INSTANCE)
                    .handlesStream()
                    .filter(bean -> joined.add(bean.getBean().getBeanClass()))
                    .forEach(bean -> add(bean.getBean().getBeanClass(), bean.get()));
        }
        join();
    }

    void join() {
        methods.join();
    }

    void add(Class<?> beanClass, Object bean) {
        for (Method method : methodsOf(beanClass)) {
            WhileLeader annotation = method.getAnnotation(WhileLeader.class);
            try {
                Election election = locker.get()
                        .election(LeaderRules.checkName(resolve(annotation.value()))
                                .value());
                methods.add(
                        Settings.parseDuration("lease", resolve(annotation.lease()))
                                .map(lease -> election.withLease(lease))
                                .orElse(election),
                        bean,
                        method);
            } catch (IllegalArgumentException e) {
                throw LeaderRules.refusal(method, e);
            }
        }
    }

    /** Returns the annotated methods that a class declares or inherits. An override needs its own annotation. */
    static List<Method> methodsOf(Class<?> beanClass) {
        Set<List<Object>> signatures = new HashSet<>();
        return Stream.<Class<?>>iterate(beanClass, Objects::nonNull, Class::getSuperclass)
                .flatMap(type -> Stream.of(type.getDeclaredMethods()).sorted(Comparator.comparing(Method::getName)))
                .filter(method -> !method.isSynthetic())
                .filter(method -> signatures.add(List.of(method.getName(), List.of(method.getParameterTypes()))))
                .filter(method -> method.isAnnotationPresent(WhileLeader.class))
                .toList();
    }

    private String resolve(String text) {
        return PROPERTY.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(properties
                        .apply(found.group(1))
                        .or(() -> Optional.ofNullable(found.group(2)))
                        .orElseThrow(() ->
                                new IllegalArgumentException("The property is not set. name=" + found.group(1)))));
    }

    private record Host(CurrentHolds holds, Consumer<Object> events) implements LeaderMethods.Host {
        @Override
        public void publish(Object event) {
            events.accept(event);
        }

        /** Never leaves the counted hold, which would resign before the election has seen the method's outcome. */
        @Override
        public void runHolding(Leadership lead, Election.Body method) throws Exception {
            try (var call = holds.runningCalls().begin(lead.hold().name().value())) {
                CountedHold hold = new CountedHold(lead.hold(), call);
                holds.add(hold);
                try {
                    method.lead(lead);
                } finally {
                    holds.remove(hold);
                }
            }
        }
    }
}
