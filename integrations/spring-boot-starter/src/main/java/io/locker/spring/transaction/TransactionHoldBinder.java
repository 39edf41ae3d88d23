package io.locker.spring.transaction;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.spring.hold.ReentrantHold;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.NoTransactionException;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Ties a hold to the thread's transaction, if there is one. Only the nested classes need spring-tx. */
public final class TransactionHoldBinder {
    private TransactionHoldBinder() {}

    /** Keeps holds until the transaction has ended, and rolls that back if a hold is lost before the commit. */
    public static void join(List<ReentrantHold> holds) {
        if (CallersTransaction.isSupported()) {
            Synchronization.register(holds);
        }
    }

    /** Keeps holds for one transaction. Any thread may use it. */
    interface Keeper {
        /** Keeps a hold as {@link #join} does. Does not ask for the hold if the transaction has ended. */
        void keep(Supplier<ReentrantHold> hold);

        /** Completes when the transaction has ended, and all its synchronizations have run. */
        CompletableFuture<Boolean> ended();
    }

    /** Returns the keeper of the thread's transaction, or null if there is none that could keep a hold. */
    static @Nullable Keeper keeper() {
        return CallersTransaction.isSupported() ? Synchronization.ofThisThread() : null;
    }

    /** Whether the thread is in a transaction that calls no synchronization, as those of Kafka, JMS and RabbitMQ. */
    public static boolean commitsUnseen() {
        return CallersTransaction.isSupported() && Synchronization.isImpossible();
    }

    /** Returns whether the method runs outside of its caller's transaction, which then need not keep the lock. */
    public static boolean suspendsCallersTransaction(Method method, Class<?> beanClass) {
        return CallersTransaction.isSupported() && Attributes.suspend(method, beanClass);
    }

    public static boolean isTransactional(Method method, Class<?> beanClass) {
        return CallersTransaction.isSupported() && Attributes.of(method, beanClass) != null;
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

    private static final class Synchronization implements TransactionSynchronization, Keeper {
        private final Set<ReentrantHold> kept = ConcurrentHashMap.newKeySet();
        private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
        private boolean releaseIsRegistered;

        @GuardedBy("this")
        private boolean closed;

        static boolean isImpossible() {
            try {
                return !TransactionSynchronizationManager.isSynchronizationActive()
                        && !TransactionSynchronizationManager.getResourceMap().isEmpty()
                        && TransactionAspectSupport.currentTransactionStatus().hasTransaction();
            } catch (NoTransactionException e) {
                return false;
            }
        }

        private static boolean isPossible() {
            return TransactionSynchronizationManager.isActualTransactionActive()
                    && TransactionSynchronizationManager.isSynchronizationActive();
        }

        private static Stream<Synchronization> registered() {
            return TransactionSynchronizationManager.getSynchronizations().stream()
                    .filter(Synchronization.class::isInstance)
                    .map(Synchronization.class::cast);
        }

        private static Synchronization registerNew() {
            Synchronization created = new Synchronization();
            TransactionSynchronizationManager.registerSynchronization(created);
            return created;
        }

        static void register(List<ReentrantHold> holds) {
            if (!isPossible()) {
                return;
            }
            List<Synchronization> older = registered().toList();
            List<ReentrantHold> unkept = holds.stream()
                    .filter(held -> older.stream().noneMatch(own -> own.kept.contains(held)))
                    .toList();
            if (!unkept.isEmpty()) {
                Synchronization created = registerNew();
                unkept.forEach(held -> created.keep(() -> held));
            }
        }

        static @Nullable Keeper ofThisThread() {
            return isPossible() ? registered().findFirst().orElseGet(Synchronization::registerNew) : null;
        }

        @Override
        public synchronized void keep(Supplier<ReentrantHold> hold) {
            if (!closed) {
                ReentrantHold held = hold.get();
                if (!kept.contains(held) && held.keepForTransaction()) {
                    kept.add(held);
                }
            }
        }

        @Override
        public CompletableFuture<Boolean> ended() {
            return ended;
        }

        @Override
        public void beforeCommit(boolean readOnly) {
            kept.forEach(ReentrantHold::checkForTransaction);
        }

        /** Spring Data Redis commits in its own {@code afterCompletion}, so the release must come after all others. */
        @Override
        public void beforeCompletion() {
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCompletion(int status) {
                    release();
                }
            });
            releaseIsRegistered = true;
        }

        /** A method that is called after the commit has missed {@link #beforeCompletion}. */
        @Override
        public void afterCompletion(int status) {
            if (!releaseIsRegistered) {
                release();
            }
        }

        private void release() {
            synchronized (this) {
                closed = true;
            }
            ended.complete(true);
            ReentrantHold.leaveTransaction(kept);
        }
    }
}
