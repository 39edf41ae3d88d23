package io.locker.quarkus;

import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.internal.framework.OwnTransaction;
import io.locker.internal.holding.HoldsByOwner;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionScoped;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Ties holds to JTA transactions. A transaction keeps its holds until it has ended, and does not commit if one of them
 * is lost. They are filed under the transaction and not under its thread, which may go on to serve another caller.
 *
 * <p>New transactions are observed, because a second interceptor would miss those that the program begins itself.
 */
@Singleton
final class TransactionHolds {
    private static final Logger LOG = System.getLogger(Locked.class.getName());

    private final Set<String> warnedMethods = ConcurrentHashMap.newKeySet();
    private final HoldsByOwner<CountedHold> holds = new HoldsByOwner<>(CountedHold::name);
    private final CurrentHolds current;

    /** Null if the application has no transaction manager. */
    private final @Nullable TransactionSynchronizationRegistry registry;

    @Inject
    TransactionHolds(CurrentHolds current, Instance<TransactionSynchronizationRegistry> registry) {
        this(current, registry.isUnsatisfied() ? null : registry.get());
    }

    TransactionHolds(CurrentHolds current, @Nullable TransactionSynchronizationRegistry registry) {
        this.current = current;
        this.registry = registry;
    }

    /** Ties a new transaction to the locks of its thread, whether an annotation or the program has begun it. */
    void transactionBegan(@Observes @Initialized(TransactionScoped.class) Object event) {
        join(current.all());
    }

    /** Returns whether the thread is in a transaction that can still commit. */
    boolean isActive() {
        return registry != null && registry.getTransactionStatus() == Status.STATUS_ACTIVE;
    }

    /** Warns once for each method, however many instances its bean has. */
    void warnOfOlderTransaction(LockedMethod method) {
        if (warnedMethods.add(method.toString())) {
            LOG.log(
                    Level.WARNING,
                    "A @Locked method has joined a transaction that began before its lock. If that transaction has read"
                            + " the protected data, updates can be lost. Put @Locked on the method that"
                            + " begins it. method="
                            + method);
        }
    }

    /** Returns what identifies the thread's transaction, or null if it has none. */
    @Nullable
    Object key() {
        return registry == null ? null : registry.getTransactionKey();
    }

    /**
     * Reports the commit of the thread's transaction, unless that is the caller's. Call it when the method has ended,
     * because the last synchronization is the first to hear of the commit.
     */
    void observeCommit(@Nullable Object callers, OwnTransaction own, List<Hold> ofCall, boolean guarded) {
        if (registry != null && isActive() && !registry.getTransactionKey().equals(callers)) {
            registry.registerInterposedSynchronization(new CommitObserver(own, ofCall, guarded));
        }
    }

    private record CommitObserver(OwnTransaction own, List<Hold> ofCall, boolean guarded) implements Synchronization {
        @Override
        public void beforeCompletion() {
            own.beforeCommit(ofCall);
        }

        @Override
        public void afterCompletion(int status) {
            if (status == Status.STATUS_COMMITTED) {
                own.afterCommit(ofCall, guarded);
            }
        }
    }

    /** Returns a hold that the thread's transaction keeps. */
    Optional<CountedHold> find(LockName name) {
        return Optional.ofNullable(key())
                .flatMap(transaction -> holds.named(transaction, name).stream().findFirst());
    }

    /** Lets the thread's transaction keep holds, if there is one that can still commit. */
    void join(List<CountedHold> offered) {
        if (registry == null || offered.isEmpty() || !isActive()) {
            return;
        }
        Object transaction = registry.getTransactionKey();
        List<CountedHold> joined = new ArrayList<>();
        for (CountedHold hold : offered) {
            if (!holds.named(transaction, hold.name()).contains(hold)
                    && hold.users().enter()) {
                holds.addFirst(transaction, hold);
                joined.add(hold);
            }
        }
        if (joined.isEmpty()) {
            return;
        }
        Synchronization completion = new Completion(transaction, joined);
        try {
            registry.registerInterposedSynchronization(completion);
        } catch (RuntimeException timedOutMeanwhile) {
            completion.afterCompletion(Status.STATUS_UNKNOWN);
            throw timedOutMeanwhile;
        }
    }

    private final class Completion implements Synchronization {
        private final Object transaction;
        private final List<CountedHold> joined;

        Completion(Object transaction, List<CountedHold> joined) {
            this.transaction = transaction;
            this.joined = joined;
        }

        /** An exception from this method makes the transaction manager roll back. */
        @Override
        public void beforeCompletion() {
            joined.forEach(CountedHold::check);
        }

        @Override
        public void afterCompletion(int status) {
            joined.forEach(hold -> holds.remove(transaction, hold));
            CountedHold.leave(joined);
        }
    }
}
