package io.locker.quarkus;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.enterprise.inject.build.compatible.spi.Messages;
import jakarta.enterprise.lang.model.AnnotationInfo;
import jakarta.enterprise.lang.model.AnnotationMember;
import jakarta.enterprise.lang.model.declarations.ClassInfo;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The build warns of entities that a locked method could read from a stale second-level cache. */
final class CachedEntitiesTest {
    private final LockerExtension extension = new LockerExtension();
    private final List<Object> warnings = new ArrayList<>();
    private final Messages messages = proxy(Messages.class, (proxy, method, arguments) -> warnings.add(arguments[0]));

    static class Stock {
        @Locked("stock")
        void add() {}
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static <T> T returning(Class<T> type, Map<String, Object> results) {
        return proxy(type, (proxy, method, arguments) -> results.get(method.getName()));
    }

    private void addEntity(String name, String annotation, Map<String, AnnotationMember> members) {
        AnnotationInfo info = returning(AnnotationInfo.class, Map.of("name", annotation, "members", members));
        extension.noteEntity(returning(ClassInfo.class, Map.of("name", name, "annotations", List.of(info))));
    }

    private void addLockedBean() {
        extension.validate(returning(ClassInfo.class, Map.of("name", Stock.class.getName())), messages);
    }

    private static Map<String, AnnotationMember> value(boolean value) {
        return Map.of("value", returning(AnnotationMember.class, Map.of("asBoolean", value)));
    }

    @Test
    void oneWarningNamesAllCachedEntitiesAndNoOthers() {
        addEntity("Pear", "jakarta.persistence.Cacheable", value(true));
        addLockedBean();
        addEntity("Apple", "jakarta.persistence.Cacheable", Map.of());
        addEntity("Plum", "org.hibernate.annotations.Cache", Map.of());
        addEntity("Uncached", "jakarta.persistence.Cacheable", value(false));
        addEntity("Plain", "jakarta.persistence.Entity", Map.of());

        extension.warnOfCachedEntities(messages);

        assertThat(warnings).singleElement().asString().endsWith("entities=[Apple, Pear, Plum]");
    }

    @Test
    void anApplicationWithoutLockedMethodsGetsNoWarning() {
        addEntity("Apple", "jakarta.persistence.Cacheable", Map.of());

        extension.warnOfCachedEntities(messages);

        assertThat(warnings).isEmpty();
    }

    @Test
    void anApplicationWithoutCachedEntitiesGetsNoWarning() {
        addLockedBean();

        extension.warnOfCachedEntities(messages);

        assertThat(warnings).isEmpty();
    }

    @Test
    void anAnnotationWhoseClassIsMissingDoesNotFailTheBuild() {
        AnnotationInfo missing = proxy(AnnotationInfo.class, (proxy, method, arguments) -> {
            throw new IllegalStateException("The annotation's class is not indexed.");
        });
        addLockedBean();

        extension.noteEntity(returning(ClassInfo.class, Map.of("name", "Pear", "annotations", List.of(missing))));
        extension.warnOfCachedEntities(messages);

        assertThat(warnings).isEmpty();
    }
}
