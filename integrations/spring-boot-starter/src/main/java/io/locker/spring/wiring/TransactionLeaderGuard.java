package io.locker.spring.wiring;

import io.locker.api.Hold;
import io.locker.api.Leadership;
import io.locker.internal.framework.LeaderRules;
import io.locker.spring.LeaderGuard;
import io.locker.spring.transaction.CallersTransaction;
import io.locker.spring.transaction.LeadTransactions;
import io.locker.spring.transaction.TransactionGuard;
import java.lang.reflect.Method;
import java.util.List;
import org.springframework.beans.factory.BeanNameAware;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;

/**
 * The {@link LeaderGuard} bean. Some programs get every bean of their context, so creating this one has no effect. Only
 * an application that injects or calls it needs spring-jdbc, and gets the guard's table.
 */
public final class TransactionLeaderGuard implements LeaderGuard, BeanNameAware, SmartInitializingSingleton {
    private static final Method CHECK = ClassUtils.getMethod(TransactionLeaderGuard.class, "check", Leadership.class);

    private final ConfigurableListableBeanFactory beans;
    private final LockedPostProcessor processor;
    private final TransactionGuard guard;
    private String beanName = "";

    public TransactionLeaderGuard(ConfigurableListableBeanFactory beans, LockedPostProcessor processor) {
        this.beans = beans;
        this.processor = processor;
        guard = new TransactionGuard(beans);
    }

    @Override
    public void setBeanName(String name) {
        beanName = name;
    }

    @Override
    public void afterSingletonsInstantiated() {
        if (beans.getDependentBeans(beanName).length > 0) {
            prepare();
        }
    }

    private void prepare() {
        if (!TransactionGuard.AVAILABLE) {
            throw new IllegalStateException(
                    "LeaderGuard needs spring-jdbc; add the starter for JDBC or JPA. It cannot guard a transaction of"
                            + " R2DBC.");
        }
        processor.guardTables().add(CHECK, getClass(), false);
    }

    @Override
    public void check(Leadership lead) {
        prepare();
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
