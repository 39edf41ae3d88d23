package io.locker.spring.wiring;

import io.locker.internal.framework.FreshReads;
import io.locker.spring.jpa.HibernateCaches;
import io.locker.spring.jpa.PersistenceContexts;
import io.locker.spring.mybatis.MapperCaches;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;

/** Keeps locked methods from reading the second-level caches of Hibernate and MyBatis. This class needs neither. */
final class SecondLevelCaches {
    private static final boolean HAS_MYBATIS = ClassUtils.isPresent(
            "org.apache.ibatis.session.SqlSessionFactory", SecondLevelCaches.class.getClassLoader());

    private final ConfigurableListableBeanFactory beans;
    private final Map<Object, MapperCaches> mappers = new ConcurrentHashMap<>();
    private volatile boolean hibernateHasCache;
    private volatile boolean foundAllFactories;

    SecondLevelCaches(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
    }

    /** Makes the calling thread read from the database until the result is closed. */
    FreshReads bypass() {
        if (!foundAllFactories) {
            findFactories();
        }
        mappers.values().forEach(MapperCaches::coverNewStatements);
        FreshReads reads = FreshReads.begin();
        try {
            if (hibernateHasCache) {
                HibernateCaches.applyToBoundSessions();
            }
            return reads;
        } catch (RuntimeException | Error e) {
            reads.close();
            throw e;
        }
    }

    private void findFactories() {
        boolean all = true;
        if (PersistenceContexts.HAS_HIBERNATE) {
            all = forEachBean(HibernateCaches.BEAN_TYPES, bean -> {
                if (HibernateCaches.install(bean)) {
                    hibernateHasCache = true;
                }
            });
        }
        if (HAS_MYBATIS) {
            all &= forEachBean(MapperCaches.BEAN_TYPES, bean -> mappers.computeIfAbsent(bean, MapperCaches::new));
        }
        foundAllFactories = all;
    }

    /** Creates no bean, and returns whether all exist. One that does not has nothing in its cache yet. */
    private boolean forEachBean(List<Class<?>> types, Consumer<Object> action) {
        boolean all = true;
        for (BeanFactory next = beans;
                next instanceof ConfigurableListableBeanFactory context;
                next = context.getParentBeanFactory()) {
            for (Class<?> type : types) {
                for (String name : context.getBeanNamesForType(type, false, false)) {
                    String plain = BeanFactoryUtils.transformedBeanName(name);
                    if (context.containsSingleton(plain) && !context.isCurrentlyInCreation(plain)) {
                        action.accept(context.getBean(name));
                    } else {
                        all = false;
                    }
                }
            }
        }
        return all;
    }
}
