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
import org.springframework.transaction.reactive.AbstractReactiveTransactionManager;
import org.springframework.transaction.reactive.GenericReactiveTransaction;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Mono;

/** Reactive calls in a reactive transaction and in a thread's, both without a database. */
@Configuration(proxyBeanMethods = false)
@EnableTransactionManagement
class ReactiveTransactions implements Style {
    @Component
    static class Service {
        @Autowired
        private Locker locker;

        @Locked("reactive-transaction")
        @Transactional("reactiveManager")
        public Mono<String> work() {
            return Mono.fromCallable(() -> Expect.stateOf(locker, "reactive-transaction"));
        }

        @Locked("awaited")
        public Mono<String> joining() {
            return Mono.fromCallable(() -> Expect.stateOf(locker, "awaited"));
        }
    }

    @Component("reactiveManager")
    static class Manager extends AbstractReactiveTransactionManager {
        @Override
        protected Object doGetTransaction(TransactionSynchronizationManager state) {
            return new Object();
        }

        @Override
        protected Mono<Void> doBegin(TransactionSynchronizationManager state, Object own, TransactionDefinition how) {
            return Mono.empty();
        }

        @Override
        protected Mono<Void> doCommit(TransactionSynchronizationManager state, GenericReactiveTransaction status) {
            return Mono.empty();
        }

        @Override
        protected Mono<Void> doRollback(TransactionSynchronizationManager state, GenericReactiveTransaction status) {
            return Mono.empty();
        }
    }

    @Override
    public void check(ApplicationContext context) {
        Service service = context.getBean(Service.class);
        Expect.equal("held", service.work().block(Expect.PATIENCE));
        TransactionalOperator reactive = TransactionalOperator.create(context.getBean(Manager.class));
        Expect.equal("held", reactive.transactional(service.joining()).block(Expect.PATIENCE));
        TransactionTemplate ofThread = new TransactionTemplate(new Transactions.Manager());
        Expect.equal("held", ofThread.execute(status -> service.joining().block(Expect.PATIENCE)));
    }
}
