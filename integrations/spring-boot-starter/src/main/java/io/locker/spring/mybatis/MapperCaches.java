package io.locker.spring.mybatis;

import io.locker.internal.framework.FreshReads;
import io.locker.spring.reflect.PrivateField;
import java.util.List;
import org.apache.ibatis.cache.Cache;
import org.apache.ibatis.cache.decorators.BlockingCache;
import org.apache.ibatis.mapping.MappedStatement;
import org.apache.ibatis.session.Configuration;
import org.apache.ibatis.session.SqlSessionFactory;
import org.jspecify.annotations.Nullable;

/**
 * Makes the second-level caches of one session factory miss while a thread needs {@link FreshReads}. MyBatis then
 * replaces the entry with the result of the query. A plug-in could not do this, because it sees no nested select.
 */
public final class MapperCaches {
    /** The types of the beans that the constructor takes. */
    public static final List<Class<?>> BEAN_TYPES = List.of(SqlSessionFactory.class);

    private static final PrivateField CACHE = new PrivateField(MappedStatement.class, "cache");

    private final @Nullable Configuration configuration;
    private volatile int coveredStatements;

    public MapperCaches(Object factory) {
        configuration = ((SqlSessionFactory) factory).getConfiguration();
    }

    /** Covers the statements that were added since the last call. A mapper can be added at any time. */
    public void coverNewStatements() {
        if (configuration == null || configuration.getCacheNames().isEmpty()) {
            return;
        }
        int count = configuration.getMappedStatementNames().size();
        if (count != coveredStatements) {
            // The collection also has objects that stand for ambiguous names.
            for (Object each : configuration.getMappedStatements().toArray()) {
                if (each instanceof MappedStatement statement) {
                    Cache cache = statement.getCache();
                    if (cache != null && !(cache instanceof BypassedCache)) {
                        CACHE.set(statement, new BypassedCache(cache));
                    }
                }
            }
            coveredStatements = count;
        }
    }

    /** A transaction collects its changes for each cache, so all wrappers of one cache must be equal. */
    private record BypassedCache(Cache cache) implements Cache {
        @Override
        public @Nullable Object getObject(Object key) {
            if (!FreshReads.areRequired()) {
                return cache.getObject(key);
            }
            // A blocking cache takes a result only from a thread that has really missed, and cannot remove one entry.
            while (cache instanceof BlockingCache && cache.getObject(key) != null) {
                cache.clear();
            }
            return null;
        }

        @Override
        public String getId() {
            return cache.getId();
        }

        @Override
        public void putObject(Object key, Object value) {
            cache.putObject(key, value);
        }

        @Override
        public Object removeObject(Object key) {
            return cache.removeObject(key);
        }

        @Override
        public void clear() {
            cache.clear();
        }

        @Override
        public int getSize() {
            return cache.getSize();
        }
    }
}
