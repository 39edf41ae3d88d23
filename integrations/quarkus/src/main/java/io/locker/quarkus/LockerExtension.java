package io.locker.quarkus;

import io.locker.Locker;
import io.locker.internal.framework.Interception;
import jakarta.enterprise.event.Startup;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.build.compatible.spi.BeanInfo;
import jakarta.enterprise.inject.build.compatible.spi.BuildCompatibleExtension;
import jakarta.enterprise.inject.build.compatible.spi.Enhancement;
import jakarta.enterprise.inject.build.compatible.spi.Messages;
import jakarta.enterprise.inject.build.compatible.spi.Parameters;
import jakarta.enterprise.inject.build.compatible.spi.Registration;
import jakarta.enterprise.inject.build.compatible.spi.Synthesis;
import jakarta.enterprise.inject.build.compatible.spi.SyntheticBeanCreator;
import jakarta.enterprise.inject.build.compatible.spi.SyntheticComponents;
import jakarta.enterprise.inject.build.compatible.spi.SyntheticObserver;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.enterprise.inject.spi.EventContext;
import jakarta.enterprise.lang.model.declarations.ClassInfo;
import jakarta.inject.Singleton;
import jakarta.interceptor.Interceptor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Runs while the application is built: validates {@link Locked} and {@link LockedJob} methods, and adds the
 * {@link Locker} bean unless the application has its own. Public only for the container.
 */
@org.jetbrains.annotations.ApiStatus.Internal
public final class LockerExtension implements BuildCompatibleExtension {
    private static final int NOT_PACKAGE_PRIVATE_OR_STATIC =
            Modifier.PUBLIC | Modifier.PROTECTED | Modifier.PRIVATE | Modifier.STATIC;

    private final Map<String, Method> jobs = new HashMap<>();
    private final Set<Method> packagePrivate = new LinkedHashSet<>();
    private boolean applicationHasLocker;

    /** Creates the extension. Called by {@link java.util.ServiceLoader}. */
    public LockerExtension() {}

    /**
     * Fails the build for each annotated method that could not be locked.
     *
     * @param type a class that uses the annotation
     * @param messages the container's list of problems
     */
    @Enhancement(
            types = Object.class,
            withSubtypes = true,
            withAnnotations = {Locked.class, LockedJob.class})
    public void validate(ClassInfo type, Messages messages) {
        try {
            Class<?> loaded = load(type);
            problemsOf(loaded).forEach(messages::error);
            jobProblemsOf(loaded).forEach(messages::error);
            notePackagePrivateMethods(loaded);
        } catch (ClassNotFoundException | LinkageError notLoadableYet) {
            // The interceptor makes the same checks at the first call.
        }
    }

    static List<String> problemsOf(Class<?> type) {
        List<String> problems = new ArrayList<>();
        if (type.isInterface() && !type.isAnnotation() && type.isAnnotationPresent(Locked.class)) {
            problems.add("@Locked has no effect on an interface; annotate the bean's class. type=" + type.getName());
        }
        for (Method method : type.getDeclaredMethods()) {
            Locked locked = method.getAnnotation(Locked.class);
            if (locked != null && !method.isSynthetic()) {
                try {
                    new LockedMethod(method, locked, Optional.empty());
                } catch (IllegalArgumentException e) {
                    problems.add(String.valueOf(e.getMessage()));
                }
            }
        }
        return problems;
    }

    List<String> jobProblemsOf(Class<?> type) {
        List<String> problems = new ArrayList<>();
        if (type.isAnnotationPresent(LockedJob.class) && !type.isAnnotationPresent(Interceptor.class)) {
            problems.add("@LockedJob cannot be applied to a class; annotate the method. type=" + type.getName());
        }
        for (Method method : type.getDeclaredMethods()) {
            LockedJob job = method.getAnnotation(LockedJob.class);
            if (job == null || method.isSynthetic()) {
                continue;
            }
            String scope = job.value().contains("{") ? type.getName() : "";
            Method first = jobs.computeIfAbsent(scope + job.value(), name -> method);
            if (!first.equals(method)) {
                problems.add("Two methods have the same job name. method=" + method + " other=" + first);
            }
            try {
                new JobMethod(method, job, Optional.empty());
            } catch (IllegalArgumentException e) {
                problems.add(String.valueOf(e.getMessage()));
            }
        }
        return problems;
    }

    void notePackagePrivateMethods(Class<?> type) {
        Stream.of(type.getDeclaredMethods())
                .filter(method ->
                        method.isAnnotationPresent(Locked.class) || method.isAnnotationPresent(LockedJob.class))
                .filter(method -> (method.getModifiers() & NOT_PACKAGE_PRIVATE_OR_STATIC) == 0)
                .forEach(packagePrivate::add);
    }

    /**
     * Fails the build for each annotated method that a bean inherits, but that its proxy cannot intercept.
     *
     * @param bean any bean
     * @param messages the container's list of problems
     */
    @Registration(types = Object.class)
    public void validateInherited(BeanInfo bean, Messages messages) {
        if (packagePrivate.isEmpty() || !bean.isClassBean()) {
            return;
        }
        try {
            inheritedProblemsOf(load(bean.declaringClass())).forEach(messages::error);
        } catch (ClassNotFoundException | LinkageError generated) {
            // The build itself generates some beans, and those extend no class of the application.
        }
    }

    List<String> inheritedProblemsOf(Class<?> bean) {
        return packagePrivate.stream()
                .filter(method -> method.getDeclaringClass().isAssignableFrom(bean))
                .filter(method -> Interception.isHiddenFrom(bean, method))
                .map(method -> Interception.HIDDEN + " method="
                        + method.getDeclaringClass().getName() + "." + method.getName() + " bean=" + bean.getName())
                .toList();
    }

    private static Class<?> load(ClassInfo type) throws ClassNotFoundException {
        return Class.forName(type.name(), false, Thread.currentThread().getContextClassLoader());
    }

    /**
     * Notes whether a bean of the application takes the place of the default one.
     *
     * @param bean a bean of type {@link Locker}
     */
    @Registration(types = Locker.class)
    public void noteLocker(BeanInfo bean) {
        applicationHasLocker |=
                bean.qualifiers().stream().anyMatch(each -> each.name().equals(Default.class.getName()));
    }

    /**
     * Adds the default bean, which is opened when the application starts.
     *
     * @param components the container's additional beans and observers
     */
    @Synthesis
    public void addLocker(SyntheticComponents components) {
        if (!applicationHasLocker) {
            components
                    .addBean(Locker.class)
                    .type(Locker.class)
                    .scope(Singleton.class)
                    .createWith(Creator.class);
            components.addObserver(Startup.class).observeWith(Starter.class);
        }
    }

    /** Creates the default bean. */
    public static final class Creator implements SyntheticBeanCreator<Locker> {
        /** Called by the container. */
        public Creator() {}

        @Override
        public Locker create(Instance<Object> beans, Parameters parameters) {
            return beans.select(LockerFactory.class).get().open();
        }
    }

    /** Asks for the default bean, so that a wrong address fails the start. */
    public static final class Starter implements SyntheticObserver<Startup> {
        /** Called by the container. */
        public Starter() {}

        @Override
        public void observe(EventContext<Startup> event, Parameters parameters) {
            CDI.current().select(Locker.class).get();
        }
    }
}
