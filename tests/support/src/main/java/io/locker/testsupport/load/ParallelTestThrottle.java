package io.locker.testsupport.load;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.TestInstanceFactoryContext;
import org.junit.jupiter.api.extension.TestInstancePreConstructCallback;

/**
 * Delays the start of a test while the processors are overloaded. Dozens of tests can run at once if they mostly wait.
 * If that many start programs or compute, each gets only a few percent of a processor, and leases and requests time out
 * although nothing is wrong. Starting another test at that point would not finish the build sooner.
 *
 * <p>JUnit registers this extension if extension auto-detection is enabled. It has no effect unless tests run in
 * parallel.
 */
public final class ParallelTestThrottle implements TestInstancePreConstructCallback, BeforeEachCallback {
    private static final Namespace PERMITS = Namespace.create(ParallelTestThrottle.class);

    /** Enough to keep a processor busy, while each thread still gets a good share of it. */
    private static final double MAX_THREADS_PER_PROCESSOR = 2.5;

    /** Long enough for a test that has just started to show in the load. */
    private static final Duration STEP = Duration.ofMillis(100);

    private static final OverloadHistory OVERLOAD = new OverloadHistory(STEP);

    private static final ParallelTestLimit LIMIT = followingTheLoad();

    /** Creates the extension; called by {@link java.util.ServiceLoader}. */
    public ParallelTestThrottle() {}

    @Override
    public ExtensionContextScope getTestInstantiationExtensionContextScope(ExtensionContext root) {
        return ExtensionContextScope.TEST_METHOD;
    }

    /** Delays the construction of a test instance, because many tests start their servers in field initializers. */
    @Override
    public void preConstructTestInstance(TestInstanceFactoryContext instance, ExtensionContext context)
            throws InterruptedException {
        if (context.getTestMethod().isPresent()) {
            admit(context);
        }
    }

    /** Delays the start of a test that shares its instance with other tests. */
    @Override
    public void beforeEach(ExtensionContext context) throws InterruptedException {
        admit(context);
    }

    private static void admit(ExtensionContext test) throws InterruptedException {
        boolean parallel = test.getConfigurationParameter(
                        "junit.jupiter.execution.parallel.enabled", Boolean::parseBoolean)
                .orElse(false);
        if (parallel && test.getStore(PERMITS).get(test.getUniqueId()) == null) {
            LIMIT.acquire();
            // JUnit closes it when the test has ended, however it ends.
            AutoCloseable permit = LIMIT::release;
            test.getStore(PERMITS).put(test.getUniqueId(), permit);
        }
    }

    /**
     * Returns how long the processors have been overloaded since the given time.
     *
     * @param moment the start of the period, from {@link System#nanoTime}
     * @return the total time; zero where the system does not tell its load
     */
    public static Duration overloadSince(long moment) {
        return OVERLOAD.since(moment);
    }

    /** How many tests of this process have been admitted and have not ended. */
    static int running() {
        return LIMIT.running();
    }

    private static ParallelTestLimit followingTheLoad() {
        ParallelTestLimit limit = new ParallelTestLimit();
        Thread thread = new Thread(() -> follow(new CpuLoadMeter(CpuLoadMeter.OF_LINUX), limit), "test-throttle");
        thread.setDaemon(true);
        thread.start();
        return limit;
    }

    private static void follow(CpuLoadMeter load, ParallelTestLimit limit) {
        while (true) {
            boolean overloaded = load.sample() > MAX_THREADS_PER_PROCESSOR;
            limit.adjust(overloaded);
            if (overloaded) {
                OVERLOAD.add(System.nanoTime());
            }
            LockSupport.parkNanos(STEP.toNanos());
        }
    }
}
