package io.locker.quarkus;

import io.locker.api.Hold;
import io.locker.api.Leadership;
import io.locker.internal.framework.LeaderRules;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The {@link LeaderGuard} bean. */
@Singleton
final class JtaLeaderGuard implements LeaderGuard {
    private final TransactionGuard guard;

    /** Null if the application has no transaction manager. */
    private final @Nullable TransactionSynchronizationRegistry registry;

    @Inject
    JtaLeaderGuard(TransactionGuard guard, Instance<TransactionSynchronizationRegistry> registry) {
        this(guard, registry.isUnsatisfied() ? null : registry.get());
    }

    JtaLeaderGuard(TransactionGuard guard, @Nullable TransactionSynchronizationRegistry registry) {
        this.guard = guard;
        this.registry = registry;
    }

    @Override
    public void check(Leadership lead, String dataSource) {
        LeaderRules.checkBeforeGuard(lead);
        Hold hold = lead.hold();
        if (registry == null || registry.getTransactionKey() == null) {
            throw new IllegalStateException(LeaderRules.NO_TRANSACTION + hold.name());
        }
        guard.prepare(dataSource);
        guard.check(dataSource, List.of(hold), null);
        registry.registerInterposedSynchronization(new CheckBeforeCommit(hold));
    }

    private record CheckBeforeCommit(Hold hold) implements Synchronization {
        /** An exception from this method makes the transaction manager roll back. */
        @Override
        public void beforeCompletion() {
            hold.check();
        }

        @Override
        public void afterCompletion(int status) {}
    }
}
