package io.locker.spring;

import io.locker.Locker;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.util.ClassUtils;

/**
 * Lets the resources of a locked method, which are its client and its database, outlast the other beans. Spring orders
 * only beans that depend on each other, and the one whose destroy method stops a loop may depend on none of them.
 */
final class DestructionOrder {
    private DestructionOrder() {}

    static boolean isResource(@Nullable Object bean) {
        return bean instanceof Locker
                || bean instanceof DataSource
                || (bean != null
                        && Stream.of(ClassUtils.getAllInterfaces(bean))
                                .anyMatch(type -> type.getName().endsWith(".orm.jpa.EntityManagerFactoryInfo")));
    }

    /** Destroys the beans that no resource depends on, the newest first, while Spring is about to close a resource. */
    static void destroyAllButResources(ConfigurableListableBeanFactory beans, String resource) {
        String[] names = beans.getSingletonNames();
        Set<String> needed = new HashSet<>();
        addWithDependencies(beans, resource, needed);
        Stream.of(names)
                .filter(name -> isResource(beans.getSingleton(name)))
                .forEach(name -> addWithDependencies(beans, name, needed));
        for (int at = names.length - 1; at >= 0; at--) {
            if (!needed.contains(names[at])
                    && hasDestroyMethod(beans, names[at])
                    && beans instanceof DefaultSingletonBeanRegistry registry) {
                registry.destroySingleton(names[at]);
            }
        }
    }

    private static void addWithDependencies(ConfigurableListableBeanFactory beans, String name, Set<String> found) {
        if (found.add(name)) {
            Stream.of(beans.getDependenciesForBean(name)).forEach(each -> addWithDependencies(beans, each, found));
        }
    }

    /** Any other bean stays, because a running method may still look it up. */
    private static boolean hasDestroyMethod(ConfigurableListableBeanFactory beans, String name) {
        Object bean = beans.getSingleton(name);
        if (bean == null
                || !beans.containsBeanDefinition(name)
                || !(beans.getMergedBeanDefinition(name) instanceof RootBeanDefinition definition)) {
            return false;
        }
        String method = definition.getDestroyMethodName();
        return bean instanceof DisposableBean
                || !definition.getExternallyManagedDestroyMethods().isEmpty()
                || (method != null
                        && !List.of("", AbstractBeanDefinition.INFER_METHOD).contains(method))
                || Stream.of("close", "shutdown").anyMatch(each -> ClassUtils.hasMethod(bean.getClass(), each));
    }
}
