package io.locker.spring.transaction;

import io.locker.guards.jdbc.AnnotationGuard.Database;
import io.locker.spring.Locked;
import java.lang.System.Logger;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import javax.sql.DataSource;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.annotation.BeanFactoryAnnotationUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.orm.jpa.EntityManagerFactoryInfo;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.support.ResourceTransactionManager;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * Creates the guard's table in the primary database, and in that of each guarded method's transaction manager. It
 * leaves the other databases and the tenants of a router alone: a check that finds no table there reports the SQL.
 */
public final class GuardTableCreator {
    private static final Logger LOG = System.getLogger(Locked.class.getName());

    private final ConfigurableListableBeanFactory beans;
    private final TransactionGuard guard;
    private final Set<GuardedMethod> known = ConcurrentHashMap.newKeySet();
    private final Queue<GuardedMethod> pending = new ConcurrentLinkedQueue<>();
    private final Set<Object> prepared = ConcurrentHashMap.newKeySet();
    private volatile boolean started;

    private record GuardedMethod(Method method, Class<?> beanClass, boolean reactive) {}

    public GuardTableCreator(ConfigurableListableBeanFactory beans, TransactionGuard guard) {
        this.beans = beans;
        this.guard = guard;
    }

    /** Notes a guarded method. Its table is created at once if the application has started. */
    public void add(Method method, Class<?> beanClass, boolean reactive) {
        GuardedMethod guarded = new GuardedMethod(method, beanClass, reactive);
        if (known.add(guarded)) {
            pending.add(guarded);
        }
        if (started) {
            createPending();
        }
    }

    /** Creates the tables of the methods noted so far. Must follow the database migrations. */
    public void start() {
        started = true;
        createPending();
    }

    private void createPending() {
        for (GuardedMethod guarded = pending.poll(); guarded != null; guarded = pending.poll()) {
            if (guarded.reactive()) {
                R2dbcGuard.factoryOf(Managers.managerOf(guarded, beans).orElse(null), beans)
                        .ifPresent(this::createIn);
            } else {
                beans.getBeanProvider(DataSource.class).ifUnique(this::createIn);
                Managers.dataSourceOf(guarded, beans).ifPresent(this::createIn);
            }
        }
    }

    /** Takes a data source, or a connection factory of R2DBC. */
    private void createIn(Object source) {
        if (prepared.add(source)) {
            Database database = source instanceof DataSource jdbc
                    ? Database.of(jdbc)
                    : use -> R2dbcGuard.withConnection(source, use);
            guard.shared().tryToCreateTable(source, database, LOG);
        }
    }

    /** The part that needs spring-tx. */
    private static final class Managers {
        private static final boolean HAS_JPA = ClassUtils.isPresent(
                        "jakarta.persistence.EntityManagerFactory", Managers.class.getClassLoader())
                && ClassUtils.isPresent(
                        "org.springframework.orm.jpa.EntityManagerFactoryInfo", Managers.class.getClassLoader());

        static Optional<DataSource> dataSourceOf(GuardedMethod guarded, ConfigurableListableBeanFactory beans) {
            Object resource = managerOf(guarded, beans).orElse(null) instanceof ResourceTransactionManager manager
                    ? manager.getResourceFactory()
                    : null;
            if (HAS_JPA && resource instanceof EntityManagerFactoryInfo jpa) {
                return Optional.ofNullable(jpa.getDataSource());
            }
            return resource instanceof DataSource source ? Optional.of(source) : Optional.empty();
        }

        private static Optional<TransactionManager> managerOf(
                GuardedMethod guarded, ConfigurableListableBeanFactory beans) {
            AnnotationTransactionAttributeSource attributes = new AnnotationTransactionAttributeSource(false);
            attributes.setEmbeddedValueResolver(beans::resolveEmbeddedValue);
            TransactionAttribute attribute = attributes.getTransactionAttribute(guarded.method(), guarded.beanClass());
            String qualifier = attribute == null ? null : attribute.getQualifier();
            try {
                return Optional.ofNullable(
                        qualifier != null && StringUtils.hasText(qualifier)
                                ? BeanFactoryAnnotationUtils.qualifiedBeanOfType(
                                        beans, TransactionManager.class, qualifier)
                                : beans.getBeanProvider(TransactionManager.class)
                                        .getIfUnique());
            } catch (BeansException reportedBySpringAtTheCall) {
                return Optional.empty();
            }
        }
    }
}
