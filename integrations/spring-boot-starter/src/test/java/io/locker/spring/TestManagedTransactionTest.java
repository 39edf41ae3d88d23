package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.locker.spring.boot.LockerAutoConfiguration;
import io.locker.test.TestLockerConfiguration;
import org.junit.jupiter.api.Test;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.transaction.TestTransaction;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** Spring's test framework wraps a whole test in a transaction, which no caller has in production. */
class TestManagedTransactionTest {

    @DirtiesContext
    @Transactional
    @ContextConfiguration(
            classes = {TestLockerConfiguration.class, CallersTransactionTest.Work.class, LockerAutoConfiguration.class})
    static class Example {
        public void test() {}
    }

    @Test
    void onlyTheTransactionOfTheTestIsExempt() throws Exception {
        TestContextManager framework = new TestContextManager(Example.class);
        Example test = new Example();
        var method = Example.class.getMethod("test");
        framework.prepareTestInstance(test);
        framework.beforeTestMethod(test, method);
        try {
            var beans = framework.getTestContext().getApplicationContext();
            var work = beans.getBean(CallersTransactionTest.Work.class);
            var own = new TransactionTemplate(beans.getBean(PlatformTransactionManager.class));
            own.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
            Runnable inOwnTransaction = () -> own.executeWithoutResult(status -> work.blocking());

            assertThatIllegalStateException()
                    .isThrownBy(inOwnTransaction::run)
                    .withMessageContaining("REPEATABLE READ");
            work.blocking();
            TestTransaction.end();
            assertThatIllegalStateException()
                    .isThrownBy(inOwnTransaction::run)
                    .withMessageContaining("REPEATABLE READ");
            TestTransaction.start();
            assertThat(work.reactive().block()).isEqualTo("done");
        } finally {
            framework.afterTestMethod(test, method, null);
            framework.afterTestClass();
        }
    }
}
