package io.locker.testsupport.rerun;

import io.locker.testkit.PauseMeter;
import io.locker.testsupport.load.ParallelTestThrottle;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Lets the build rerun a failed test only if it {@linkplain Timeouts timed out} while the machine was measurably
 * stalled or overloaded. Any other failed test fails again without being run.
 *
 * <p>JUnit registers this class as a listener, which records and prints failures, and as an extension, which refuses
 * reruns.
 *
 * <p>A shared machine can stall for seconds during any test. To detect that, a background thread wakes every 20 ms, and
 * adds up how late it is. If a test fails because a wait ran out, and that thread was late by a second in total, the
 * test is run once more. So the rerun can hide a bug that causes only a delay, but only if the machine stalled at the
 * same time.
 *
 * <p>That thread wakes in time on an overloaded machine, where a server needs many times longer for its work. So a
 * second of {@linkplain ParallelTestThrottle overload} also permits the rerun, but only if a request timed out, or a
 * wait with a limit below {@link io.locker.testkit.Await#SOON}. Longer limits already allow for overload.
 */
public final class TestRerunPolicy implements TestExecutionListener, BeforeAllCallback, BeforeEachCallback {

    /** The total of the pauses, or of the overload, during a test from which its timeout proves nothing. */
    static final Duration MIN_STALL = Duration.ofSeconds(1);

    /** The failures that forbid a rerun. They are static, because the listener and the extension are two instances. */
    private static final Map<UniqueId, Throwable> FINAL_FAILURES = new ConcurrentHashMap<>();

    private static final Map<String, Long> START_TIMES = new ConcurrentHashMap<>();

    private final LongFunction<Duration> stallSince;
    private final LongFunction<Duration> overloadSince;
    private final Consumer<String> console;

    private static final class RerunRefused extends AssertionError {
        private static final long serialVersionUID = 1L;

        RerunRefused(Throwable failure) {
            super("The test is not rerun, because no stall or overload of the machine explains its failure.", failure);
        }
    }

    /** Creates the policy; called by {@link java.util.ServiceLoader}. */
    public TestRerunPolicy() {
        this(PauseMeter::since, ParallelTestThrottle::overloadSince, text -> System.out.println(text));
    }

    TestRerunPolicy(LongFunction<Duration> stallSince, LongFunction<Duration> overloadSince, Consumer<String> console) {
        this.stallSince = stallSince;
        this.overloadSince = overloadSince;
        this.console = console;
    }

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        PauseMeter.start();
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        START_TIMES.put(test.getUniqueId(), System.nanoTime());
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        Long started = START_TIMES.remove(test.getUniqueId());
        if (result.getStatus() != TestExecutionResult.Status.FAILED) {
            return;
        }
        if (result.getThrowable().orElse(null) instanceof RerunRefused) {
            return;
        }
        Throwable failure = result.getThrowable().orElseGet(AssertionError::new);
        Duration stall = started == null ? Duration.ZERO : stallSince.apply(started);
        Duration overload = started == null ? Duration.ZERO : overloadSince.apply(started);
        boolean timedOut = Timeouts.isTimeout(failure);
        StringWriter trace = new StringWriter();
        failure.printStackTrace(new PrintWriter(trace));
        console.accept("A test failed. test=" + test.getUniqueId() + " timedOut=" + timedOut + " machineStalled="
                + stall.toMillis() + "ms machineOverloaded=" + overload.toMillis() + "ms" + System.lineSeparator()
                + trace);
        boolean machineWasLate = stall.compareTo(MIN_STALL) >= 0
                || (overload.compareTo(MIN_STALL) >= 0 && Timeouts.isShortTimeout(failure));
        if (!timedOut || !machineWasLate) {
            FINAL_FAILURES.putIfAbsent(test.getUniqueIdObject(), failure);
        }
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        refuseRerunOf(UniqueId.parse(context.getUniqueId())::equals);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        // A stall while the test waited for its turn did not affect it.
        START_TIMES.replace(context.getUniqueId(), System.nanoTime());
        UniqueId test = UniqueId.parse(context.getUniqueId());
        // A dynamic test has no callback of its own, and neither has the source of a parameterized test.
        refuseRerunOf(failed -> failed.hasPrefix(test) || test.hasPrefix(failed));
    }

    private static void refuseRerunOf(Predicate<UniqueId> tests) {
        FINAL_FAILURES.forEach((test, failure) -> {
            if (tests.test(test)) {
                throw new RerunRefused(failure);
            }
        });
    }

    /** Forgets the failures of the tests in one class. */
    static void forget(Class<?> tests) {
        FINAL_FAILURES.keySet().removeIf(test -> test.toString().contains(tests.getName()));
    }
}
