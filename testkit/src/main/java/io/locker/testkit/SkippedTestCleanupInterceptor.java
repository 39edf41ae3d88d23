package io.locker.testkit;

import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.opentest4j.TestAbortedException;

/**
 * Keeps a test that was skipped for lack of a server from failing in its cleanup, whose resources were never created.
 *
 * <p>The contracts register this extension themselves.
 */
public final class SkippedTestCleanupInterceptor implements InvocationInterceptor {

    /** Creates the extension; called by {@link java.util.ServiceLoader}. */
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
