package io.locker.testkit.contract;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Marks a backend's contract test that runs only the {@link RunsOnEveryBackend} tests, because another backend of the
 * same kind (store, log or service) runs the full contract. The other tests cover the client and its protocol, which
 * all backends of the kind share. Those that start processes are costly, and need {@code -Dtest.ci=true}. With
 * {@code -Dtest.full=true} or {@code -Dtest.named=true}, all tests run.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(RunsReducedContract.Condition.class)
public @interface RunsReducedContract {

    /** The tag of the parts that start processes. */
    String PROCESSES = "processes";

    /**
     * Returns whether all tests that start processes also run on this backend. Other processes cannot reach an
     * in-memory backend, so one additional backend must pass these tests.
     *
     * @return true if they all run
     */
    boolean withProcesses() default false;

    /** The condition that decides whether each test runs. */
    final class Condition implements ExecutionCondition {

        /** Creates the condition; called by JUnit. */
        Condition() {}

        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            boolean runs = context.getTestMethod().isEmpty()
                    || isInReducedContract(context)
                    || Boolean.getBoolean("test.full")
                    || Boolean.getBoolean("test.named");
            return runs
                    ? ConditionEvaluationResult.enabled("The test is enabled for this backend.")
                    : ConditionEvaluationResult.disabled(
                            "The suite runs the reduced contract; pass -Dtest.full=true to run all its tests.");
        }

        private static boolean isInReducedContract(ExtensionContext context) {
            boolean everywhere = context.getTags().contains(RunsOnEveryBackend.TAG);
            if (context.getTags().contains(PROCESSES)) {
                return runsProcesses(context) || (everywhere && Boolean.getBoolean("test.ci"));
            }
            return everywhere;
        }

        private static boolean runsProcesses(ExtensionContext context) {
            return context.getEnclosingTestClasses().stream()
                    .map(suite -> suite.getAnnotation(RunsReducedContract.class))
                    .anyMatch(reduced -> reduced != null && reduced.withProcesses());
        }
    }
}
