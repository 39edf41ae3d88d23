package io.locker.spring.transaction;

import io.locker.spring.hold.ReentrantHold;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.NoTransactionException;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/** Ties a hold to the thread's transaction, if there is one. Only the nested classes need spring-tx. */
public final class TransactionHoldBinder {
    private static final boolean PRESENT = ClassUtils.isPresent(
            "org.springframework.transaction.support.TransactionSynchronization",
            TransactionHoldBinder.class.getClassLoader());

    private TransactionHoldBinder() {}

    /** Keeps the hold until the transaction has ended, and rolls that back if the hold is lost before the commit. */
    public static void join(ReentrantHold held) {
        if (PRESENT) {
            Synchronization.register(held);
        }
    }

    /** Whether the thread is in a transaction that calls no synchronization, as those of Kafka, JMS and RabbitMQ. */
    public static boolean commitsUnseen() {
        return PRESENT && Synchronization.isImpossible();
    }

    /** Returns whether the method runs outside of its caller's transaction, which then need not keep the lock. */
    public static boolean suspendsCallersTransaction(Method method, Class<?> beanClass) {
        return PRESENT && Attributes.suspend(method, beanClass);
    }

    public static boolean isTransactional(Method method, Class<?> beanClass) {
        return PRESENT && Attributes.of(method, beanClass) != null;
    }

    private static final class Attributes {
        static @Nullable TransactionAttribute of(Method method, Class<?> beanClass) {
            return new AnnotationTransactionAttributeSource(false).getTransactionAttribute(method, beanClass);
        }

        static boolean suspend(Method method, Class<?> beanClass) {
            TransactionAttribute attribute = of(method, beanClass);
            return attribute != null
                    && (attribute.getPropagationBehavior() == TransactionDefinition.PROPAGATION_REQUIRES_NEW
                            || attribute.getPropagationBehavior() == TransactionDefinition.PROPAGATION_NOT_SUPPORTED);
        }
    }

    private static final class Synchronization implements TransactionSynchronization {
        private final ReentrantHold held;
        private boolean releaseIsRegistered;

        private Synchronization(ReentrantHold held) {
            this.held = held;
        }

        static boolean isImpossible() {
            try {
                return !TransactionSynchronizationManager.isSynchronizationActive()
                        && !TransactionSynchronizationManager.getResourceMap().isEmpty()
                        && TransactionAspectSupport.currentTransactionStatus().hasTransaction();
            } catch (NoTransactionException e) {
                return false;
            }
        }

        static void register(ReentrantHold held) {
            if (TransactionSynchronizationManager.isActualTransactionActive()
                    && TransactionSynchronizationManager.isSynchronizationActive()
                    && TransactionSynchronizationManager.getSynchronizations().stream()
                            .noneMatch(one -> one instanceof Synchronization own && own.held == held)) {
                TransactionSynchronizationManager.registerSynchronization(new Synchronization(held));
                held.keepForTransaction();
            }
        }

        @Override
        public void beforeCommit(boolean readOnly) {
            held.hold().check();
        }

        /**
         * Spring Data Redis commits in its own {@code afterCompletion}, so the release has to come after all others.
         */
        @Override
        public void beforeCompletion() {
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCompletion(int status) {
                    held.leave();
                }
            });
            releaseIsRegistered = true;
        }

        /** A method that is called after the commit has missed {@link #beforeCompletion}. */
        @Override
        public void afterCompletion(int status) {
            if (!releaseIsRegistered) {
                held.leave();
            }
        }
    }
}
