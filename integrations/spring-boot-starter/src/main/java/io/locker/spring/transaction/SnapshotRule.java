package io.locker.spring.transaction;

import io.locker.spring.Locked;
import java.util.Collection;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.test.context.transaction.TestTransaction;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Refuses to take the lock of a {@link Locked} method inside a caller's transaction that keeps a {@link Snapshot}. The
 * method would not see what the previous holder has committed. The check precedes the request for the lock, so that its
 * outcome does not depend on whether the lock is busy.
 */
public final class SnapshotRule {
    private static final boolean HAS_TEST_FRAMEWORK = ClassUtils.isPresent(
            "org.springframework.test.context.transaction.TestTransaction", SnapshotRule.class.getClassLoader());

    private final Locked locked;
    private final String method;
    private final Consumer<String> warnings;

    /** Takes the method's name for the refusal, and a consumer that logs each warning once. */
    public SnapshotRule(Locked locked, String method, Consumer<String> warnings) {
        this.locked = locked;
        this.method = method;
        this.warnings = warnings;
    }

    /**
     * Looks at the thread's transaction, which may take a query.
     *
     * @return the check to run, on any thread, before the call acquires a lock; it throws an
     *     {@link IllegalStateException} to refuse the call
     */
    public Runnable inThreadTransaction() {
        if (!CallersTransaction.isActive()) {
            return SnapshotRule::permit;
        }
        if (locked.guard()) {
            return guarded(TransactionSynchronizationManager.getResourceMap().values());
        }
        Snapshot snapshot = Snapshot.ofThread();
        // During afterCompletion, and so for a @TransactionalEventListener, Spring still calls the transaction active.
        boolean hasEnded = !TransactionSynchronizationManager.isSynchronizationActive();
        return checkOf(
                snapshot, snapshot != Snapshot.NONE && (hasEnded || (HAS_TEST_FRAMEWORK && Tests.manageTransaction())));
    }

    /** As {@link #inThreadTransaction}, given a reactive transaction's resources and the level that it declares. */
    public Runnable inReactiveTransaction(Collection<Object> resources, @Nullable Integer declared, boolean hasEnded) {
        return locked.guard() ? guarded(resources) : checkOf(Snapshot.ofReactive(resources, declared), hasEnded);
    }

    /** The guard checks the snapshot itself, but only that of an SQL database. */
    private Runnable guarded(Collection<Object> resources) {
        return Snapshot.hasMongoSession(resources) ? checkOf(Snapshot.MONGODB, true) : SnapshotRule::permit;
    }

    private Runnable checkOf(Snapshot snapshot, boolean isExempt) {
        if (snapshot == Snapshot.NONE) {
            return SnapshotRule::permit;
        }
        return isExempt || locked.joinTransaction() ? () -> warn(snapshot) : () -> refuse(snapshot);
    }

    private static void permit() {}

    private void warn(Snapshot snapshot) {
        warnings.accept("A @Locked method has joined a " + nameOf(snapshot) + " transaction that began before its"
                + " lock. If that transaction has read anything, updates can be lost. Put @Locked on the method that"
                + " begins it.");
    }

    private void refuse(Snapshot snapshot) {
        String forSql = snapshot == Snapshot.REPEATABLE_READ ? " or READ COMMITTED, or set guard = true" : "";
        throw new IllegalStateException("The caller's " + nameOf(snapshot) + " transaction began before the lock, so"
                + " the method could read stale data and lose an update. Put @Locked on the method that begins the"
                + " transaction, or use REQUIRES_NEW" + forSql + ". If no caller reads anything before the call, or the"
                + " method does not depend on what it reads, set joinTransaction = true. method=" + method);
    }

    private static String nameOf(Snapshot snapshot) {
        return snapshot == Snapshot.MONGODB ? "MongoDB" : "REPEATABLE READ";
    }

    /** The part that needs spring-test. */
    private static final class Tests {
        /**
         * {@link TestTransaction#isActive} also holds in a transaction that suspends the test's, and in the threads
         * that the test starts. Only the test's own transaction is named after the test.
         */
        static boolean manageTransaction() {
            if (!TestTransaction.isActive()) {
                return false;
            }
            Object context =
                    ReflectionTestUtils.invokeMethod(TestTransaction.class, "requireCurrentTransactionContext");
            TransactionExecution own =
                    ReflectionTestUtils.invokeMethod(Objects.requireNonNull(context), "getTransactionStatus");
            return own != null
                    && own.getTransactionName().equals(TransactionSynchronizationManager.getCurrentTransactionName());
        }
    }
}
