package io.locker.spring.jpa;

import io.locker.guards.hibernate.CacheBypass;
import io.locker.spring.reflect.PrivateField;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.util.List;
import java.util.function.Consumer;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.orm.jpa.AbstractEntityManagerFactoryBean;
import org.springframework.orm.jpa.EntityManagerFactoryInfo;

/** Applies the {@link CacheBypass} to the sessions that Spring manages. This class needs Hibernate and spring-orm. */
public final class HibernateCaches {
    private static final PrivateField INITIALIZER =
            new PrivateField(AbstractEntityManagerFactoryBean.class, "entityManagerInitializer");

    /** The types of the beans that {@link #install} needs to see. */
    public static final List<Class<?>> BEAN_TYPES =
            List.of(EntityManagerFactory.class, AbstractEntityManagerFactoryBean.class);

    private HibernateCaches() {}

    /** Covers each session that a locked method opens, after the application's own initializer. */
    private record Initializer(@Nullable Consumer<EntityManager> own) implements Consumer<EntityManager> {
        @Override
        public void accept(EntityManager entities) {
            if (own != null) {
                own.accept(entities);
            }
            CacheBypass.apply(entities.unwrap(Session.class));
        }
    }

    /** Prepares a factory, or the bean that has created one, and returns whether it has a cache. May be repeated. */
    @SuppressWarnings("unchecked") // the type of the field
    public static synchronized boolean install(Object bean) {
        Object factory = bean instanceof EntityManagerFactoryInfo info ? info.getNativeEntityManagerFactory() : bean;
        boolean hasCache = factory instanceof SessionFactory hibernate && CacheBypass.install(hibernate);
        if (hasCache
                && bean instanceof AbstractEntityManagerFactoryBean creator
                && !(INITIALIZER.get(creator) instanceof Initializer)) {
            creator.setEntityManagerInitializer(new Initializer((Consumer<EntityManager>) INITIALIZER.get(creator)));
        }
        return hasCache;
    }

    /** Covers the sessions that the thread has already. */
    public static void applyToBoundSessions() {
        PersistenceContexts.forEachSession((holder, session) -> CacheBypass.apply(session));
    }
}
