package io.locker.testkit.server;

import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.opentest4j.TestAbortedException;

/**
 * Lets a test that was skipped for want of a server stay skipped: it never made what is tidied up after each test, so
 * that the tidying ends at the first thing that is not there.
 *
 * <p>Found by JUnit itself where the detection of extensions is on.
 */
public final class SkippedTestCleanupInterceptor implements InvocationInterceptor {

    /** For {@link java.util.ServiceLoader}. */
    public SkippedTestCleanupInterceptor() {}

    @Override
    public void interceptAfterEachMethod(
            Invocation<@Nullable Void> tidyUp, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        boolean skipped = context.getExecutionException()
                .filter(TestAbortedException.class::isInstance)
                .isPresent();
        try {
            tidyUp.proceed();
        } catch (NullPointerException nothingThere) {
            if (!skipped) {
                throw nothingThere;
            }
        }
    }

    @Override
    public void interceptAfterAllMethod(
            Invocation<@Nullable Void> tidyUp, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        interceptAfterEachMethod(tidyUp, method, context);
    }
}
