package io.locker.spring.transaction;

import io.locker.spring.Locked;
import io.locker.spring.mybatis.SqlSessions;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/** Warns, once for each {@link Locked} method, of a caller's transaction that can lose updates unnoticed. */
public final class CallersTransaction {
    private static final String MONGO_SESSION = "org.springframework.data.mongodb.MongoResourceHolder";
    private static final String REACTIVE_MONGO_SESSION = "org.springframework.data.mongodb.ReactiveMongoResourceHolder";
    private static final boolean HAS_TRANSACTIONS = ClassUtils.isPresent(
            "org.springframework.transaction.TransactionManager", CallersTransaction.class.getClassLoader());
    private static final boolean HAS_MYBATIS = HAS_TRANSACTIONS
            && ClassUtils.isPresent("org.mybatis.spring.SqlSessionHolder", CallersTransaction.class.getClassLoader())
            && ClassUtils.isPresent("org.apache.ibatis.session.SqlSession", CallersTransaction.class.getClassLoader());

    private final Consumer<String> warnings;
    private final AtomicBoolean defaultIsolationRead = new AtomicBoolean();

    public CallersTransaction(Consumer<String> warnings) {
        this.warnings = warnings;
    }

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

    /** Warns if the thread's transaction reads from a snapshot. The database is asked for its default only once. */
    public void warnOfSnapshot() {
        Integer declared = TransactionSynchronizationManager.getCurrentTransactionIsolationLevel();
        if (declared == null
                ? TransactionGuard.AVAILABLE && !defaultIsolationRead.getAndSet(true) && Jdbc.isRepeatableRead()
                : declared == Connection.TRANSACTION_REPEATABLE_READ) {
            warnings.accept("A @Locked method has joined a REPEATABLE READ transaction, so it may read rows that are"
                    + " older than its lock. Locker can check writes through JPA entities, but not plain SQL. Put"
                    + " @Locked on the method that begins the transaction, set guard = true, or use READ"
                    + " COMMITTED.");
        }
    }

    /** Warns if a reactive transaction reads from a snapshot, given its resources and the level that it declares. */
    public void warnOfReactiveSnapshot(List<Object> resources, @Nullable Integer declared) {
        boolean snapshot = declared == null
                ? TransactionGuard.HAS_R2DBC && resources.stream().anyMatch(each -> R2dbcGuard.isRepeatableRead(each))
                : declared == Connection.TRANSACTION_REPEATABLE_READ;
        if (snapshot
                || resources.stream().anyMatch(each -> each.getClass().getName().equals(REACTIVE_MONGO_SESSION))) {
            warnings.accept("A @Locked method has joined a reactive transaction that reads from a snapshot, so it may"
                    + " read data that are older than its lock. Put @Locked on the method that begins the"
                    + " transaction. With R2DBC, you can set guard = true or use READ COMMITTED instead.");
        }
    }

    /** A MongoDB transaction reads from a snapshot, and notices a conflict only on the documents that it writes. */
    public void warnOfMongoTransaction() {
        if (TransactionSynchronizationManager.getResourceMap().values().stream()
                .anyMatch(resource -> resource.getClass().getName().equals(MONGO_SESSION))) {
            warnings.accept("A @Locked method has joined a MongoDB transaction, so it may read documents that are older"
                    + " than its lock. Put @Locked on the method that begins the transaction.");
        }
    }

    /** The part that needs spring-jdbc. */
    private static final class Jdbc {
        static boolean isRepeatableRead() {
            return TransactionSynchronizationManager.getResourceMap().values().stream()
                    .anyMatch(resource -> resource instanceof ConnectionHolder holder && isRepeatableRead(holder));
        }

        private static boolean isRepeatableRead(ConnectionHolder holder) {
            try {
                return holder.getConnectionHandle() != null
                        && holder.getConnection().getTransactionIsolation() == Connection.TRANSACTION_REPEATABLE_READ;
            } catch (SQLException connectionIsBusyOrBroken) {
                return false; // a warning must not fail the call
            }
        }
    }
}
