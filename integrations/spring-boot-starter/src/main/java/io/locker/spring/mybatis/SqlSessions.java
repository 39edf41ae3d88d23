package io.locker.spring.mybatis;

import org.mybatis.spring.SqlSessionHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The sessions of MyBatis that a transaction has bound to the calling thread, one for each session factory. */
public final class SqlSessions {
    private SqlSessions() {}

    /** Makes each session send its next queries to the database. Does no I/O, and leaves pending batches alone. */
    public static void clearCaches() {
        for (Object resource :
                TransactionSynchronizationManager.getResourceMap().values()) {
            if (resource instanceof SqlSessionHolder holder) {
                holder.getSqlSession().clearCache();
            }
        }
    }
}
