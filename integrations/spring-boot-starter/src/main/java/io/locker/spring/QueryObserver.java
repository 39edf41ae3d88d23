package io.locker.spring;

import jakarta.persistence.EntityManager;
import jakarta.persistence.Query;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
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
    private static final @Nullable Field ENTITY_MANAGER =
            ReflectionUtils.findField(EntityManagerHolder.class, "entityManager");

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
    private final Observation observation;

    /** The scope, while it is open. A query or a stream can outlive the call that created it. */
    private static final class Observation {
        private volatile @Nullable EntityScope scope;

        void tell(Consumer<EntityScope> event) {
            EntityScope open = scope;
            if (open != null) {
                event.accept(open);
            }
        }
    }

    private QueryObserver(Object target, Observation observation) {
        this.target = target;
        this.observation = observation;
    }

    /** Starts to observe, and returns the action that stops it. The scope of an outer call pauses meanwhile. */
    static Runnable observe(EntityManagerHolder holder, EntityScope scope) {
        Field field = ENTITY_MANAGER;
        if (field == null || !field.trySetAccessible()) {
            return () -> {};
        }
        EntityManager bound = holder.getEntityManager();
        Object target =
                Proxy.isProxyClass(bound.getClass()) && Proxy.getInvocationHandler(bound) instanceof QueryObserver outer
                        ? outer.target
                        : bound;
        Observation observation = new Observation();
        observation.scope = scope;
        ReflectionUtils.setField(field, holder, wrap(target, observation));
        return () -> {
            observation.scope = null;
            ReflectionUtils.setField(field, holder, bound);
        };
    }

    private static Object wrap(Object target, Observation observation) {
        Class<?>[] interfaces = Stream.of(ClassUtils.getAllInterfaces(target))
                .filter(type -> Modifier.isPublic(type.getModifiers()) && !type.isSealed())
                .toArray(Class<?>[]::new);
        return Proxy.newProxyInstance(
                target.getClass().getClassLoader(), interfaces, new QueryObserver(target, observation));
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
        if (SAVING_METHODS.contains(method.getName())
                && arguments != null
                && arguments.length == 1
                && arguments[0] != null) {
            Object entity = Objects.requireNonNull(arguments[0]);
            observation.tell(scope -> scope.beforeSave(entity));
        }
        Object result;
        try {
            result = method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
        if ((result instanceof Query || result instanceof SelectionQuery)
                && method.getReturnType().isInterface()) {
            return result == target ? proxy : wrap(result, observation);
        }
        if (result instanceof Stream<?> stream) {
            return stream.peek(row -> observation.tell(scope -> scope.use(row)));
        }
        if (RESULT_METHODS.contains(method.getName())) {
            observation.tell(scope -> scope.use(result));
        }
        return result;
    }
}
