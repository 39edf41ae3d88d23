package io.locker.testsupport.tiers;

import static org.junit.jupiter.api.extension.ConditionEvaluationResult.disabled;
import static org.junit.jupiter.api.extension.ConditionEvaluationResult.enabled;

import io.locker.testkit.contract.LockContract;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Leaves out the tests of the lock contract that another suite or another tier runs. With {@code -Dtest.share=SEED},
 * which {@code .ci/full} derives from the commit, only what CI has not run is left, and of the tests of shared code
 * only a share. A test that {@code -Dtest} names always runs.
 */
public final class ContractSelection implements ExecutionCondition {
    private static final ConditionEvaluationResult RUNS = enabled("No other suite or tier covers this test.");

    /** Creates the condition; called by {@link java.util.ServiceLoader}. */
    public ContractSelection() {}

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        if (context.getTestMethod().isEmpty()) {
            return RUNS;
        }
        Class<?> suite = context.getRequiredTestClass();
        String part = "";
        if (LockContract.class.equals(suite.getEnclosingClass())) {
            List<Class<?>> enclosing = context.getEnclosingTestClasses();
            part = suite.getSimpleName();
            suite = enclosing.get(enclosing.size() - 1);
        } else if (!context.getTags().contains("lock-contract")) {
            return RUNS;
        }
        String method = context.getRequiredTestMethod().getName();
        return decide(new ContractCase(suite, part, method, context.getTags()), System.getProperties());
    }

    static ConditionEvaluationResult decide(ContractCase test, Properties build) {
        if (Boolean.parseBoolean(build.getProperty("test.named"))) {
            return RUNS;
        }
        if (test.isRepetition()) {
            return disabled("Another subject runs this test on the same code.");
        }
        String seed = build.getProperty("test.share");
        if (seed == null) {
            boolean isPlainBuild = !Boolean.parseBoolean(build.getProperty("test.ci"));
            return isPlainBuild && test.isLeftToCi() ? disabled("This test runs with -Pci.") : RUNS;
        }
        if (test.runsInCi()) {
            return disabled("CI runs this test.");
        }
        return test.isInShare(Long.parseLong(seed))
                ? RUNS
                : disabled("This commit chooses other backends for this test.");
    }
}
