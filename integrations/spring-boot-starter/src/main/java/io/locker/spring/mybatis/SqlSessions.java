package io.locker.spring.mybatis;

import io.locker.spring.reflect.PrivateField;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Queue;
import org.apache.ibatis.executor.BaseExecutor;
import org.apache.ibatis.executor.CachingExecutor;
import org.apache.ibatis.plugin.Plugin;
import org.apache.ibatis.session.SqlSession;
import org.apache.ibatis.session.defaults.DefaultSqlSession;
import org.jspecify.annotations.Nullable;
import org.mybatis.spring.SqlSessionHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ReflectionUtils;

/**
 * The sessions of MyBatis that a transaction has bound to the calling thread, one for each session factory.
 *
 * <p>Clearing the cache sends no SQL statement, so there is no setting to turn it off.
 */
public final class SqlSessions {
    private static final PrivateField EXECUTOR = new PrivateField(DefaultSqlSession.class, "executor");
    private static final PrivateField PLUGIN_TARGET = new PrivateField(Plugin.class, "target");
    private static final PrivateField DELEGATE = new PrivateField(CachingExecutor.class, "delegate");
    private static final PrivateField DEFERRED_LOADS = new PrivateField(BaseExecutor.class, "deferredLoads");

    private SqlSessions() {}

    /** Makes each session send its next queries to the database. Does no I/O, and leaves pending batches alone. */
    public static void clearCaches() {
        for (Object resource :
                TransactionSynchronizationManager.getResourceMap().values()) {
            if (resource instanceof SqlSessionHolder holder) {
                completeDeferredLoads(holder.getSqlSession());
                holder.getSqlSession().clearCache();
            }
        }
    }

    /**
     * MyBatis closes the circles of nested selects from its cache, but only when the outermost query has ended. A call
     * from a {@code ResultHandler} comes before that. The loads that must still wait belong to running queries, which
     * put their results into the cache later.
     */
    private static void completeDeferredLoads(SqlSession session) {
        if (session instanceof DefaultSqlSession
                && unwrap(EXECUTOR.get(session)) instanceof BaseExecutor executor
                && DEFERRED_LOADS.get(executor) instanceof Queue<?> loads) {
            for (Object load : loads.toArray()) {
                if (Boolean.TRUE.equals(call(load, "canLoad"))) {
                    call(load, "load");
                    loads.remove(load);
                }
            }
        }
    }

    private static @Nullable Object unwrap(@Nullable Object executor) {
        if (executor instanceof CachingExecutor) {
            return unwrap(DELEGATE.get(executor));
        }
        return executor instanceof Proxy && Proxy.getInvocationHandler(executor) instanceof Plugin plugin
                ? unwrap(PLUGIN_TARGET.get(plugin))
                : executor;
    }

    /** The class of a deferred load is private. */
    private static @Nullable Object call(Object load, String name) {
        Method method = ReflectionUtils.findMethod(load.getClass(), name);
        return method != null && method.trySetAccessible() ? ReflectionUtils.invokeMethod(method, load) : null;
    }
}
