package program;

import io.locker.Locker;
import io.locker.spring.Locked;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.stereotype.Component;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;

/** Transactions without a database, inside and around the lock. */
@Configuration(proxyBeanMethods = false)
@EnableTransactionManagement
class Transactions implements Style {
    @Component
    static class Service {
        @Autowired
        private Locker locker;

        @Locked("transaction")
        @Transactional("plainManager")
        public String work() {
            return Expect.stateOf(locker, "transaction");
        }
    }

    @Component("plainManager")
    static class Manager extends AbstractPlatformTransactionManager {
        @Override
        protected Object doGetTransaction() {
            return new Object();
        }

        @Override
        protected void doBegin(Object transaction, TransactionDefinition definition) {}

        @Override
        protected void doCommit(DefaultTransactionStatus status) {}

        @Override
        protected void doRollback(DefaultTransactionStatus status) {}
    }

    @Override
    public void check(ApplicationContext context) {
        Expect.equal("held", context.getBean(Service.class).work());
        Locker locker = context.getBean(Locker.class);
        Expect.equal("free", Expect.stateOf(locker, "transaction"));
        new TransactionTemplate(context.getBean(Manager.class)).executeWithoutResult(status -> {
            context.getBean(Joining.class).work();
            Expect.equal("held", Expect.stateOf(locker, "joining"));
        });
    }

    @Component
    static class Joining {
        @Locked("joining")
        public void work() {}
    }
}
