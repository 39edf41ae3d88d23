package io.locker.spring.transaction;

import io.locker.api.Hold;
import java.lang.reflect.Method;
import java.util.Set;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The transactions of a leader, whose hold belongs to its election. This class needs spring-tx. */
public final class LeadTransactions {
    private static final Set<Integer> WITHOUT_TRANSACTION =
            Set.of(TransactionDefinition.PROPAGATION_NOT_SUPPORTED, TransactionDefinition.PROPAGATION_NEVER);

    private LeadTransactions() {}

    /** Returns whether a method's annotations give it one transaction, or one session, for the whole call. */
    public static boolean spansMethod(Method method, Class<?> beanClass) {
        TransactionDefinition definition =
                new AnnotationTransactionAttributeSource(false).getTransactionAttribute(method, beanClass);
        return definition != null && !WITHOUT_TRANSACTION.contains(definition.getPropagationBehavior());
    }

    /** Rolls the thread's transaction back if the hold is lost before the commit. */
    public static void checkBeforeCommit(Hold hold) {
        if (TransactionSynchronizationManager.isSynchronizationActive()) {
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void beforeCommit(boolean readOnly) {
                    hold.check();
                }
            });
        }
    }
}
