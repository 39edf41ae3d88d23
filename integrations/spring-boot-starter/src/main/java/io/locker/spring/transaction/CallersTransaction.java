package io.locker.spring.transaction;

import io.locker.spring.mybatis.SqlSessions;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/** The transaction of the calling thread. This class loads without spring-tx. */
public final class CallersTransaction {
    private static final boolean HAS_TRANSACTIONS = ClassUtils.isPresent(
            "org.springframework.transaction.TransactionManager", CallersTransaction.class.getClassLoader());
    private static final boolean HAS_MYBATIS = HAS_TRANSACTIONS
            && ClassUtils.isPresent("org.mybatis.spring.SqlSessionHolder", CallersTransaction.class.getClassLoader())
            && ClassUtils.isPresent("org.apache.ibatis.session.SqlSession", CallersTransaction.class.getClassLoader());

    private CallersTransaction() {}

    /** Returns whether the calling thread is in a transaction. */
    public static boolean isActive() {
        return HAS_TRANSACTIONS && TransactionSynchronizationManager.isActualTransactionActive();
    }

    public static boolean isSupported() {
        return HAS_TRANSACTIONS;
    }

    /** Discards the results that MyBatis has cached for the thread's transaction, as they may be older than a lock. */
    public static void clearCaches() {
        if (HAS_MYBATIS) {
            SqlSessions.clearCaches();
        }
    }
}
