package io.locker.spring.jpa;

import io.locker.spring.reflect.PrivateField;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Query;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.Set;
import java.util.stream.Stream;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.query.SelectionQuery;
import org.jspecify.annotations.Nullable;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Shows the results of a thread's queries to an {@link EntityScope}, before the program gets them. Hibernate fires no
 * event if a query finds an entity that the session already has, so the thread's entity manager is wrapped instead.
 */
final class QueryObserver implements InvocationHandler {
    /** A second holder would not share the transaction's state, so the existing one is changed. */
    private static final PrivateField ENTITY_MANAGER = new PrivateField(EntityManagerHolder.class, "entityManager");

    private static final Set<String> RESULT_METHODS = Set.of(
            "findMultiple",
            "getResultList",
            "getKeyedResultList",
            "getSingleResult",
            "getSingleResultOrNull",
            "list",
            "uniqueResult",
            "uniqueResultOptional");

    private static final Set<String> SAVING_METHODS = Set.of("persist", "merge");

    private final Object target;
    private final SessionImplementor session;

    private QueryObserver(Object target, SessionImplementor session) {
        this.target = target;
        this.session = session;
    }

    /** Starts to observe, and returns the action that stops it. */
    static Runnable observe(EntityManagerHolder holder, SessionImplementor session, EntityRules rules) {
        EntityManager bound = holder.getEntityManager();
        if (Proxy.isProxyClass(bound.getClass()) && Proxy.getInvocationHandler(bound) instanceof QueryObserver) {
            return () -> {};
        }
        if (!ENTITY_MANAGER.holds(holder, bound)) {
            Doubt.UNOBSERVED.warn(rules, "field=" + ENTITY_MANAGER);
            return () -> {};
        }
        ENTITY_MANAGER.set(holder, wrap(bound, session));
        return () -> ENTITY_MANAGER.set(holder, bound);
    }

    private static Object wrap(Object target, SessionImplementor session) {
        Class<?>[] interfaces = Stream.of(ClassUtils.getAllInterfaces(target))
                .filter(type -> Modifier.isPublic(type.getModifiers()) && !type.isSealed())
                .toArray(Class<?>[]::new);
        return Proxy.newProxyInstance(
                target.getClass().getClassLoader(), interfaces, new QueryObserver(target, session));
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // a fluent method returns its own object
    public @Nullable Object invoke(Object proxy, Method method, @Nullable Object @Nullable [] arguments)
            throws Throwable {
        if (ReflectionUtils.isEqualsMethod(method) && arguments != null && arguments[0] == proxy) {
            return true;
        }
        if (method.getName().equals("unwrap") && arguments != null && arguments[0] == null) {
            return target; // Spring's convention for its own proxies, which Spring Data applies to every proxy
        }
        Object saved = SAVING_METHODS.contains(method.getName()) && arguments != null && arguments.length == 1
                ? arguments[0]
                : null;
        if (saved != null) {
            SessionListener.tell(session, scope -> scope.beforeSave(saved));
        }
        Object result;
        try {
            result = method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
        if (saved != null) {
            SessionListener.tell(session, scope -> scope.afterSave(saved, result));
        }
        if ((result instanceof Query || result instanceof SelectionQuery)
                && method.getReturnType().isInterface()) {
            return result == target ? proxy : wrap(result, session);
        }
        if (result instanceof Stream<?> stream) {
            return stream.peek(row -> SessionListener.tell(session, scope -> scope.use(row)));
        }
        if (RESULT_METHODS.contains(method.getName())) {
            SessionListener.tell(session, scope -> scope.use(result));
        }
        return result;
    }
}
