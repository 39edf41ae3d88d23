package io.locker.spring.boot;

import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.DurationText;
import io.locker.internal.DaemonThreads;
import io.locker.spi.Capabilities;
import io.locker.spi.Capability;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;

/** A store that was down when the application started. Each request tries to open it, until one succeeds. */
final class LazyStore {
    private static final Logger LOG = System.getLogger(LazyStore.class.getName());

    /**
     * What PostgreSQL, MySQL and Redis offer in every configuration. The client reads this once, before the store is
     * open.
     */
    private static final Capabilities ASSUMED = new Capabilities(
            Set.of(Capability.FENCED, Capability.FIFO, Capability.SHARED, Capability.STORE_TIME),
            Duration.ofMillis(500),
            64 << 20);

    private final Supplier<StoreBackend> opener;
    private final LockerOptions options;
    private final StoreSessions sessions = proxy(StoreSessions.class, call -> forward(store().sessions(), call));
    private CompletableFuture<StoreBackend> attempt;
    private boolean closed;

    private LazyStore(Supplier<StoreBackend> opener, LockerOptions options, RuntimeException firstFailure) {
        this.opener = opener;
        this.options = options;
        attempt = CompletableFuture.failedFuture(firstFailure);
    }

    /** Opens the store now if possible. A failure that will not pass, such as a wrong password, is thrown. */
    static StoreBackend open(Supplier<StoreBackend> opener, LockerOptions options) {
        try {
            return opener.get();
        } catch (BackendUnavailableException e) {
            if (!e.mayPass()) {
                throw e;
            }
            LOG.log(
                    Level.WARNING,
                    "Locker is starting without its backend; lock requests fail until the backend is reachable. why="
                            + e.getMessage());
            return proxy(StoreBackend.class, new LazyStore(opener, options, e)::invoke);
        }
    }

    /** A proxy also forwards the default methods, which the real store overrides. */
    private static <T> T proxy(Class<T> type, MethodInterceptor handler) {
        return type.cast(new ProxyFactory(type, handler).getProxy(LazyStore.class.getClassLoader()));
    }

    private @Nullable Object invoke(MethodInvocation call) throws Throwable {
        return switch (call.getMethod().getName()) {
            case "capabilities" -> ASSUMED;
            case "hasGlobalRevisions" -> !ApplicationDatabase.HAS_MYSQL_DRIVER; // PostgreSQL and Redis have them
            case "recoversFromOutages" -> true;
            case "sessions" -> sessions;
            case "toString" -> toString();
            case "close" -> {
                CompletableFuture<?> unused = markClosed().thenAccept(StoreBackend::close);
                yield null;
            }
            default -> forward(store(), call);
        };
    }

    private static @Nullable Object forward(Object target, MethodInvocation call) throws Throwable {
        return AopUtils.invokeJoinpointUsingReflection(target, call.getMethod(), call.getArguments());
    }

    private StoreBackend store() {
        CompletableFuture<StoreBackend> opening = currentAttempt();
        if (!options.time()
                .await(options.time().nanos() + options.requestTimeout().toNanos(), opening)) {
            throw new BackendUnavailableException(
                    "The backend did not open within the request timeout. timeout="
                            + DurationText.of(options.requestTimeout()),
                    null);
        }
        try {
            return opening.join();
        } catch (CompletionException e) {
            throw new BackendUnavailableException(
                    "The backend could not be opened. why=" + e.getMessage(), e.getCause());
        }
    }

    private synchronized CompletableFuture<StoreBackend> currentAttempt() {
        if (!closed && attempt.isCompletedExceptionally()) {
            attempt = CompletableFuture.supplyAsync(opener, task -> DaemonThreads.start("locker-open", task));
        }
        return attempt;
    }

    private synchronized CompletableFuture<StoreBackend> markClosed() {
        closed = true;
        return attempt;
    }
}
