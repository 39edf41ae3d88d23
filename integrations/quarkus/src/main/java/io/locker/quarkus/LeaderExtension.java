package io.locker.quarkus;

import static io.locker.internal.framework.LockedRules.require;

import io.locker.internal.framework.Interception;
import io.locker.internal.framework.LeaderRules;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.NormalScope;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Stereotype;
import jakarta.enterprise.inject.build.compatible.spi.BeanInfo;
import jakarta.enterprise.inject.build.compatible.spi.BuildCompatibleExtension;
import jakarta.enterprise.inject.build.compatible.spi.ClassConfig;
import jakarta.enterprise.inject.build.compatible.spi.Enhancement;
import jakarta.enterprise.inject.build.compatible.spi.Messages;
import jakarta.enterprise.inject.build.compatible.spi.Parameters;
import jakarta.enterprise.inject.build.compatible.spi.Registration;
import jakarta.enterprise.inject.build.compatible.spi.Synthesis;
import jakarta.enterprise.inject.build.compatible.spi.SyntheticBeanCreator;
import jakarta.enterprise.inject.build.compatible.spi.SyntheticComponents;
import jakarta.enterprise.inject.build.compatible.spi.Validation;
import jakarta.enterprise.inject.literal.NamedLiteral;
import jakarta.enterprise.lang.model.declarations.ClassInfo;
import jakarta.inject.Named;
import jakarta.inject.Scope;
import jakarta.inject.Singleton;
import jakarta.transaction.Transactional;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Runs while the application is built: finds and checks {@link WhileLeader} methods. Public only for the container. */
@org.jetbrains.annotations.ApiStatus.Internal
public final class LeaderExtension implements BuildCompatibleExtension {
    private static final String CLASSES = "classes";
    private static final Set<String> SCOPES = Set.of(ApplicationScoped.class.getName(), Singleton.class.getName());
    private static final Set<Transactional.TxType> BEGINNING =
            Set.of(Transactional.TxType.REQUIRED, Transactional.TxType.REQUIRES_NEW, Transactional.TxType.MANDATORY);

    private final Set<Class<?>> declaring = new LinkedHashSet<>();
    private final Set<Class<?>> beans = new LinkedHashSet<>();

    /**
     * The bean that carries the result of the build into the running application.
     *
     * @param classes the classes of the beans that have an annotated method
     */
    public record LeaderBeans(List<Class<?>> classes) {}

    /** Creates the extension. Called by {@link java.util.ServiceLoader}. */
    public LeaderExtension() {}

    /**
     * Notes a class that declares an annotated method.
     *
     * @param type the class
     */
    @Priority(1)
    @Enhancement(types = Object.class, withSubtypes = true, withAnnotations = WhileLeader.class)
    public void noteClass(ClassInfo type) {
        load(type).ifPresent(declaring::add);
    }

    /**
     * Names a bean that has an annotated method, because Quarkus removes an unnamed bean that nothing injects.
     *
     * @param type a class that has an annotation
     */
    @Priority(2)
    @Enhancement(types = Object.class, withSubtypes = true, withAnnotations = Annotation.class)
    public void keepBean(ClassConfig type) {
        if (leaderClassOf(type.info()).isPresent() && !type.info().hasAnnotation(Named.class)) {
            type.addAnnotation(
                    NamedLiteral.of("lockerLeader_" + type.info().name().replace('.', '_')));
        }
    }

    /**
     * Fails the build for each annotated method of a bean that could not be run.
     *
     * @param bean any bean
     * @param messages the container's list of problems
     */
    @Registration(types = Object.class)
    public void validateBean(BeanInfo bean, Messages messages) {
        if (bean.isClassBean()) {
            leaderClassOf(bean.declaringClass())
                    .filter(beans::add)
                    .ifPresent(type -> problemsOf(type, bean.scope().name()).forEach(messages::error));
        }
    }

    static List<String> problemsOf(Class<?> bean, String scope) {
        List<String> problems = new ArrayList<>();
        for (Method method : Leaders.methodsOf(bean)) {
            try {
                check(method, bean);
                require(SCOPES.contains(scope), "The bean must be @ApplicationScoped or a @Singleton.");
            } catch (IllegalArgumentException e) {
                problems.add(String.valueOf(LeaderRules.refusal(method, e).getMessage()));
            }
        }
        return problems;
    }

    private static void check(Method method, Class<?> bean) {
        LeaderRules.checkMethod(
                method,
                Stream.of(method.getAnnotations(), bean.getAnnotations())
                        .flatMap(Stream::of)
                        .map(annotation -> annotation.annotationType().getSimpleName())
                        .toList());
        Transactional transactional = Optional.ofNullable(method.getAnnotation(Transactional.class))
                .orElseGet(() -> bean.getAnnotation(Transactional.class));
        require(transactional == null || !BEGINNING.contains(transactional.value()), LeaderRules.TRANSACTIONAL);
        require(!Interception.isHiddenFrom(bean, method), Interception.HIDDEN);
        String name = method.getAnnotation(WhileLeader.class).value();
        if (!name.contains("${")) {
            LeaderRules.checkName(name);
        }
    }

    /**
     * Fails the build for a class whose method would never run. One with a scope may be left out by a build profile.
     *
     * @param messages the container's list of problems
     */
    @Validation
    public void validateClasses(Messages messages) {
        for (Class<?> type : declaring) {
            if (type.isInterface()) {
                messages.error("@WhileLeader has no effect in an interface; annotate the method of the bean's class."
                        + " type=" + type.getName());
            } else if (!Modifier.isAbstract(type.getModifiers())
                    && !hasScope(type)
                    && beans.stream().noneMatch(type::isAssignableFrom)) {
                messages.error("A class with a @WhileLeader method must be a bean; add @ApplicationScoped. type="
                        + type.getName());
            }
        }
    }

    private static boolean hasScope(Class<?> type) {
        return Stream.of(type.getAnnotations())
                .anyMatch(annotation -> Stream.of(Scope.class, NormalScope.class, Stereotype.class)
                        .anyMatch(annotation.annotationType()::isAnnotationPresent));
    }

    private Optional<Class<?>> leaderClassOf(ClassInfo type) {
        return declaring.isEmpty()
                ? Optional.empty()
                : load(type).filter(loaded -> declaring.stream().anyMatch(one -> one.isAssignableFrom(loaded)));
    }

    private static Optional<Class<?>> load(ClassInfo type) {
        try {
            return Optional.of(
                    Class.forName(type.name(), false, Thread.currentThread().getContextClassLoader()));
        } catch (ClassNotFoundException | LinkageError generated) {
            return Optional.empty(); // The build itself generates some beans, which have no such method.
        }
    }

    /**
     * Adds the bean that lists the classes.
     *
     * @param components the container's additional beans and observers
     */
    @Synthesis
    public void addList(SyntheticComponents components) {
        components
                .addBean(LeaderBeans.class)
                .type(LeaderBeans.class)
                .withParam(CLASSES, beans.toArray(Class<?>[]::new))
                .createWith(Creator.class);
    }

    /** Creates the bean that lists the classes. */
    public static final class Creator implements SyntheticBeanCreator<LeaderBeans> {
        /** Called by the container. */
        public Creator() {}

        @Override
        public LeaderBeans create(Instance<Object> beans, Parameters parameters) {
            return new LeaderBeans(List.of((Class<?>[]) parameters.get(CLASSES, Class[].class)));
        }
    }
}
