package io.locker.spring.transaction;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The reason why a transaction keeps reading the data as of its first read, and so misses a later commit. */
enum Snapshot {
    NONE,
    REPEATABLE_READ,
    /** Notices a conflict only on the documents that it writes. */
    MONGODB;

    private static final Set<String> MONGO_SESSIONS = Set.of(
            "org.springframework.data.mongodb.MongoResourceHolder",
            "org.springframework.data.mongodb.ReactiveMongoResourceHolder");

    /** Describes the thread's transaction. Asks its connections, unless it declares an isolation level. */
    static Snapshot ofThread() {
        Collection<Object> resources =
                TransactionSynchronizationManager.getResourceMap().values();
        return of(
                resources,
                TransactionSynchronizationManager.getCurrentTransactionIsolationLevel(),
                () -> TransactionGuard.AVAILABLE && resources.stream().anyMatch(each -> Jdbc.isRepeatableRead(each)));
    }

    /** Describes a reactive transaction, given its resources and the level that it declares. Does no I/O. */
    static Snapshot ofReactive(Collection<Object> resources, @Nullable Integer declared) {
        return of(
                resources,
                declared,
                () -> TransactionGuard.HAS_R2DBC
                        && resources.stream().anyMatch(each -> R2dbcGuard.isRepeatableRead(each)));
    }

    private static Snapshot of(Collection<Object> resources, @Nullable Integer declared, BooleanSupplier byDefault) {
        if (hasMongoSession(resources)) {
            return MONGODB;
        }
        boolean repeatable =
                declared == null ? byDefault.getAsBoolean() : declared == Connection.TRANSACTION_REPEATABLE_READ;
        return repeatable ? REPEATABLE_READ : NONE;
    }

    static boolean hasMongoSession(Collection<Object> resources) {
        return resources.stream()
                .anyMatch(each -> MONGO_SESSIONS.contains(each.getClass().getName()));
    }

    /** The part that needs spring-jdbc. */
    private static final class Jdbc {
        /** Spring also binds the connections of other data sources, which stay in auto-commit mode. */
        static boolean isRepeatableRead(Object resource) {
            try {
                return resource instanceof ConnectionHolder holder
                        && holder.getConnectionHandle() != null
                        && !holder.getConnection().getAutoCommit()
                        && holder.getConnection().getTransactionIsolation() == Connection.TRANSACTION_REPEATABLE_READ;
            } catch (SQLException connectionIsBusyOrBroken) {
                return false; // it cannot answer the method's queries either
            }
        }
    }
}
