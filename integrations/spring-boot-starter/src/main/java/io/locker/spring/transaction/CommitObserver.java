package io.locker.spring.transaction;

import io.locker.api.Hold;
import io.locker.internal.framework.OwnTransaction;
import java.util.List;
import org.springframework.transaction.NoTransactionException;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Reports the commit of a method's own blocking transaction, ahead of all other callbacks. Needs spring-tx. */
public final class CommitObserver implements TransactionSynchronization {
    private final OwnTransaction transaction;
    private final List<Hold> holds;
    private final boolean guarded;

    private CommitObserver(OwnTransaction transaction, List<Hold> holds, boolean guarded) {
        this.transaction = transaction;
        this.holds = holds;
        this.guarded = guarded;
    }

    /** Observes the transaction of the innermost {@code @Transactional}, unless that has joined its caller's. */
    public static void register(OwnTransaction transaction, List<Hold> holds, boolean guarded) {
        if (isNew() && TransactionSynchronizationManager.isSynchronizationActive()) {
            TransactionSynchronizationManager.registerSynchronization(new CommitObserver(transaction, holds, guarded));
        }
    }

    /** Returns whether the innermost {@code @Transactional} has begun a transaction that may still commit. */
    public static boolean isNew() {
        try {
            var status = TransactionAspectSupport.currentTransactionStatus();
            return status.isNewTransaction() && !status.isRollbackOnly();
        } catch (NoTransactionException e) {
            return false;
        }
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public void beforeCommit(boolean readOnly) {
        transaction.beforeCommit(holds);
    }

    @Override
    public void afterCommit() {
        transaction.afterCommit(holds, guarded);
    }
}
