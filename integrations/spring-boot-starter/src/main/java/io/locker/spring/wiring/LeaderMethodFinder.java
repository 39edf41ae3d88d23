package io.locker.spring.wiring;

import static io.locker.internal.framework.LockedRules.require;

import io.locker.internal.framework.Interception;
import io.locker.internal.framework.LeaderRules;
import io.locker.spring.WhileLeader;
import io.locker.spring.transaction.CallersTransaction;
import io.locker.spring.transaction.LeadTransactions;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;

/** Finds and checks the {@link WhileLeader} methods of all beans, including lazy ones. */
final class LeaderMethodFinder {
    private LeaderMethodFinder() {}

    /** An annotated method of a bean. */
    record Found(String beanName, Class<?> beanClass, Method method, WhileLeader annotation) {

        /** Checks what can be known without creating the bean. */
        void check(ConfigurableListableBeanFactory beans) {
            LeaderRules.checkMethod(method, annotationNames());
            require(
                    !CallersTransaction.isSupported() || !LeadTransactions.spansMethod(method, beanClass),
                    LeaderRules.TRANSACTIONAL);
            require(beans.isSingleton(beanName), "The bean must be a singleton. bean=" + beanName);
        }

        private List<String> annotationNames() {
            return Stream.of(method, beanClass)
                    .flatMap(element ->
                            MergedAnnotations.from(element, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY).stream())
                    .map(found -> found.getType().getSimpleName())
                    .toList();
        }

        /** Returns the method to call. One that a proxy cannot override would run on the proxy's empty fields. */
        Method invocableOn(Object bean) {
            if (AopUtils.isCglibProxy(bean)) {
                require(
                        !Modifier.isFinal(method.getModifiers()),
                        "The bean has a proxy, so the method must not be final.");
                require(!Interception.isHiddenFrom(bean.getClass(), method), Interception.HIDDEN);
            }
            return AopUtils.selectInvocableMethod(method, bean.getClass());
        }
    }

    static List<Found> findIn(ConfigurableListableBeanFactory beans) {
        return Stream.of(beans.getBeanNamesForType(Object.class, true, false))
                .filter(name -> !beans.containsLocalBean(ScopedProxyUtils.getTargetBeanName(name)))
                .flatMap(name -> findIn(beans, name))
                .toList();
    }

    private static Stream<Found> findIn(ConfigurableListableBeanFactory beans, String name) {
        try {
            Object created = beans.getSingleton(name);
            Class<?> type = created != null && AopUtils.isAopProxy(created)
                    ? AopProxyUtils.ultimateTargetClass(created)
                    : AutoProxyUtils.determineTargetClass(beans, name);
            if (type == null || type.getName().startsWith("org.springframework.")) {
                return Stream.empty();
            }
            Class<?> beanClass = ClassUtils.getUserClass(type);
            Map<Method, WhileLeader> methods =
                    MethodIntrospector.selectMethods(beanClass, (MethodIntrospector.MetadataLookup<WhileLeader>)
                            method -> AnnotatedElementUtils.findMergedAnnotation(method, WhileLeader.class));
            return methods.entrySet().stream().map(each -> new Found(name, beanClass, each.getKey(), each.getValue()));
        } catch (BeansException | IllegalStateException | LinkageError needsAnAbsentLibrary) {
            return Stream.empty(); // Spring finds no annotated method in such a class either
        }
    }
}
