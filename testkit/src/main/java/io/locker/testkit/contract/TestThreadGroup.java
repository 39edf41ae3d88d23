package io.locker.testkit.contract;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/**
 * The threads of one test: its own, and each that is started by one of them, also inside a client. So tests can run
 * beside each other, and each knows how many threads it costs and which of them died of an exception.
 */
final class TestThreadGroup extends ThreadGroup {
    /** Of threads that outlived their test, as those do that all clients of the process share. */
    private static final Queue<Throwable> LATE_DEATHS = new ConcurrentLinkedQueue<>();

    private final Queue<Throwable> deaths = new ConcurrentLinkedQueue<>();
    private volatile boolean over;

    private TestThreadGroup(String name) {
        super(name);
    }

    /** Those of the test that calls. */
    static TestThreadGroup current() {
        for (ThreadGroup group = Thread.currentThread().getThreadGroup(); group != null; group = group.getParent()) {
            if (group instanceof TestThreadGroup threads) {
                return threads;
            }
        }
        throw new IllegalStateException("The current thread does not belong to a contract test.");
    }

    @Override
    public void uncaughtException(Thread thread, Throwable death) {
        AssertionError told =
                new AssertionError("A thread terminated with an uncaught exception. thread=" + thread.getName(), death);
        (over ? LATE_DEATHS : deaths).add(told);
    }

    /** Ends the count, and tells which threads died, also those that earlier tests left behind. */
    List<Throwable> deaths() {
        over = true;
        List<Throwable> all = new ArrayList<>(deaths);
        for (Throwable late = LATE_DEATHS.poll(); late != null; late = LATE_DEATHS.poll()) {
            all.add(late);
        }
        return all;
    }

    /** Runs each test, and what comes before and after it, on threads of its own. */
    static final class Each implements InvocationInterceptor {
        private static final Namespace NAMESPACE = Namespace.create(TestThreadGroup.class);

        /** Made by JUnit. */
        Each() {}

        @Override
        public void interceptBeforeEachMethod(
                Invocation<@Nullable Void> before, ReflectiveInvocationContext<Method> method, ExtensionContext context)
                throws Throwable {
            run(before, context);
        }

        @Override
        public void interceptTestMethod(
                Invocation<@Nullable Void> test, ReflectiveInvocationContext<Method> method, ExtensionContext context)
                throws Throwable {
            run(test, context);
        }

        @Override
        public void interceptTestTemplateMethod(
                Invocation<@Nullable Void> test, ReflectiveInvocationContext<Method> method, ExtensionContext context)
                throws Throwable {
            run(test, context);
        }

        @Override
        public void interceptAfterEachMethod(
                Invocation<@Nullable Void> after, ReflectiveInvocationContext<Method> method, ExtensionContext context)
                throws Throwable {
            run(after, context);
        }

        private static void run(Invocation<@Nullable Void> invocation, ExtensionContext context) throws Throwable {
            TestThreadGroup threads = context.getStore(NAMESPACE)
                    .computeIfAbsent(
                            TestThreadGroup.class,
                            key -> new TestThreadGroup(context.getDisplayName()),
                            TestThreadGroup.class);
            CompletableFuture<Void> outcome = new CompletableFuture<>();
            Thread thread = new Thread(
                    threads,
                    () -> {
                        try {
                            outcome.complete(invocation.proceed());
                        } catch (Throwable failure) {
                            outcome.completeExceptionally(failure);
                        }
                    },
                    "test-" + context.getDisplayName());
            thread.start();
            awaitEnd(thread);
            try {
                outcome.get();
            } catch (ExecutionException failed) {
                throw failed.getCause();
            }
        }

        /** A test whose time is up is interrupted, and its thread with it. */
        private static void awaitEnd(Thread thread) {
            boolean interrupted = false;
            while (thread.isAlive()) {
                try {
                    thread.join();
                } catch (InterruptedException timeIsUp) {
                    interrupted = true;
                    thread.interrupt();
                }
            }
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
