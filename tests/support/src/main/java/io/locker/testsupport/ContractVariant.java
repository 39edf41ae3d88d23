package io.locker.testsupport;

import io.locker.testkit.contract.LockContract;
import io.locker.testkit.contract.RunsOnEveryBackend;
import io.locker.testkit.contract.RunsReducedContract;
import java.lang.annotation.Annotation;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Marks a {@link LockContract} whose subject shares all its code with one that runs the whole contract, and differs
 * only in its server or set-up. It runs only the {@link RunsOnEveryBackend} tests, even in the full tier.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface ContractVariant {

    /**
     * Leaves out the repeated tests of variants, and runs the tests of {@code asJucLock()}, which is only a view of a
     * lock, once for each kind of backend.
     */
    final class Condition implements ExecutionCondition {

        /** Creates the condition; called by {@link java.util.ServiceLoader}. */
        public Condition() {}

        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            boolean repeats = context.getTestMethod().isPresent()
                    && !context.getTags().contains(RunsOnEveryBackend.TAG)
                    && LockContract.class.equals(context.getRequiredTestClass().getEnclosingClass())
                    && (suiteHas(context, ContractVariant.class)
                            || (suiteHas(context, RunsReducedContract.class)
                                    && context.getRequiredTestClass()
                                            .getSimpleName()
                                            .equals("JucLock")));
            return repeats
                    ? ConditionEvaluationResult.disabled("Another subject runs this test on the same code.")
                    : ConditionEvaluationResult.enabled("The test is no repetition.");
        }

        private static boolean suiteHas(ExtensionContext context, Class<? extends Annotation> annotation) {
            return context.getEnclosingTestClasses().stream().anyMatch(suite -> suite.isAnnotationPresent(annotation));
        }
    }
}
