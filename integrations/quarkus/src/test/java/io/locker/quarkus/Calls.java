package io.locker.quarkus;

import io.locker.Locker;
import io.locker.guards.jdbc.AnnotationGuard;
import io.locker.guards.jdbc.JdbcGuard;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.Transaction;
import jakarta.transaction.Transactional;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Stands in for the container: calls the interceptor, and inside it begins a transaction as the method asks. */
final class Calls {
    final CurrentHolds holds = new CurrentHolds();

    /** The arguments of the calls out of turn that jobs have asked for. */
    final List<Object> outOfTurn = new CopyOnWriteArrayList<>();

    final ScheduledJobs scheduled;
    final TransactionGuard guard;
    Object target = this;

    /** How often the {@code @Retry} of a job tries the method. */
    int attempts = 1;

    private final TransactionHolds transactions = new TransactionHolds(holds, Narayana.REGISTRY);
    private final LockedInterceptor interceptor;
    private final LockedJobInterceptor jobs;
    private final Class<?> bean;

    Calls(Class<?> bean, Locker locker, Map<String, String> properties) {
        this(bean, locker, properties, name -> {
            throw new AssertionError("The data source was used.");
        });
    }

    Calls(Class<?> bean, Locker locker, Map<String, String> properties, Function<String, DataSource> dataSources) {
        guard = new TransactionGuard(dataSources, Narayana.MANAGER, new AnnotationGuard(JdbcGuard::new));
        this.bean = bean;
        Settings settings = new Settings(name -> Optional.ofNullable(properties.get(name)));
        interceptor = new LockedInterceptor(() -> locker, settings, holds, transactions, guard);
        scheduled = new ScheduledJobs(() -> locker, settings, holds, (delay, method, call) -> outOfTurn.add(call));
        jobs = new LockedJobInterceptor(() -> locker, settings, transactions, guard, scheduled);
    }

    static Method method(Class<?> bean, String name) {
        return Arrays.stream(bean.getDeclaredMethods())
                .filter(method -> method.getName().equals(name))
                .findAny()
                .orElseThrow();
    }

    /** Runs a body with the signature and the annotations of the named method. */
    @Nullable
    Object call(String name, Callable<?> body, @Nullable Object... arguments) throws Exception {
        Method method = method(bean, name);
        Map<String, Object> data = new HashMap<>();
        InvocationContext inner = context(method, arguments, data, () -> retry(context(method, arguments, data, body)));
        Callable<?> guarded = () -> GuardInterceptor.checkAndProceed(inner);
        InvocationContext call =
                context(method, arguments, data, () -> proceed(method.getAnnotation(Transactional.class), guarded));
        return method.isAnnotationPresent(LockedJob.class) ? jobs.intercept(call) : interceptor.intercept(call);
    }

    private @Nullable Object retry(InvocationContext attempt) throws Exception {
        for (int left = attempts - 1; ; left--) {
            try {
                return new JobAttemptInterceptor().intercept(attempt);
            } catch (Exception e) {
                if (left == 0) {
                    throw e;
                }
            }
        }
    }

    private InvocationContext context(
            Method method, @Nullable Object[] arguments, Map<String, Object> data, Callable<?> rest) {
        return (InvocationContext) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {InvocationContext.class},
                (proxy, called, args) -> switch (called.getName()) {
                    case "getMethod" -> method;
                    case "getTarget" -> target;
                    case "getParameters" -> arguments;
                    case "getInterceptorBinding" ->
                        method.getAnnotation(((Class<?>) args[0]).asSubclass(Annotation.class));
                    case "getInterceptorBindings" -> Set.of(method.getAnnotations());
                    case "getContextData" -> data;
                    case "proceed" -> rest.call();
                    default -> throw new UnsupportedOperationException(called.getName());
                });
    }

    private Object proceed(Transactional transactional, Callable<?> body) throws Exception {
        boolean begins = transactional != null
                && (Narayana.MANAGER.getTransaction() == null
                        || transactional.value() == Transactional.TxType.REQUIRES_NEW);
        return begins ? inNewTransaction(body) : body.call();
    }

    Object inNewTransaction(Callable<?> body) throws Exception {
        Transaction callers = Narayana.MANAGER.suspend();
        try {
            Narayana.MANAGER.begin();
            transactions.transactionBegan("event");
            Object result = body.call();
            Narayana.MANAGER.commit();
            return result;
        } finally {
            if (Narayana.MANAGER.getTransaction() != null) {
                Narayana.MANAGER.rollback();
            }
            if (callers != null) {
                Narayana.MANAGER.resume(callers);
            }
        }
    }
}
