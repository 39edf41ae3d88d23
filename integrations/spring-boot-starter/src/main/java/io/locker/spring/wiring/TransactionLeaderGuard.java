package io.locker.spring.wiring;

import io.locker.api.Hold;
import io.locker.api.Leadership;
import io.locker.internal.framework.LeaderRules;
import io.locker.spring.LeaderGuard;
import io.locker.spring.transaction.CallersTransaction;
import io.locker.spring.transaction.LeadTransactions;
import io.locker.spring.transaction.TransactionGuard;
import java.util.List;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.util.ClassUtils;

/** The {@link LeaderGuard} bean. It is lazy, so only an application that injects it gets the guard's table. */
public final class TransactionLeaderGuard implements LeaderGuard {
    private final TransactionGuard guard;

    public TransactionLeaderGuard(ListableBeanFactory beans, LockedPostProcessor processor) {
        if (!TransactionGuard.AVAILABLE) {
            throw new IllegalStateException("LeaderGuard needs spring-jdbc; add the starter for JDBC or JPA.");
        }
        guard = new TransactionGuard(beans);
        processor.guardTables().add(ClassUtils.getMethod(getClass(), "check", Leadership.class), getClass(), false);
    }

    @Override
    public void check(Leadership lead) {
        LeaderRules.checkBeforeGuard(lead);
        Hold hold = lead.hold();
        if (!CallersTransaction.isActive() && !guard.isTestWithoutTransactions()) {
            throw new IllegalStateException(LeaderRules.NO_TRANSACTION + hold.name());
        }
        guard.check(List.of(hold), null);
        CallersTransaction.clearCaches();
        LeadTransactions.checkBeforeCommit(hold);
    }
}
