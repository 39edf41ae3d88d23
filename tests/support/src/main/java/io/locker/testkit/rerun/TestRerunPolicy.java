package io.locker.testkit.rerun;

import io.locker.api.BackendUnavailableException;
import io.locker.api.OutcomeUnknownException;
import io.locker.testkit.Await;
import io.locker.testkit.PauseMeter;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Limits the build's reruns of failed tests to a small number of tests that timed out. On a shared machine, a real
 * server can pause for longer than any test waits, which does not indicate a defect in a lock. A test that failed for
 * any other reason fails again without being run, because its assertions must hold in every run.
 *
 * <p>Wherever this artifact is on the class path, JUnit registers this class as a listener, and also as an extension if
 * extension auto-detection is enabled. It has no effect unless a test is rerun.
 */
public final class TestRerunPolicy implements TestExecutionListener, BeforeAllCallback, BeforeEachCallback {

    /** How many tests of a process may run twice although the machine went on: more of them are no accident. */
    static final int AT_MOST = 3;

    private static final Duration NO_STAND_STILL = Duration.ofSeconds(1);

    /** A check of an exception does not have that exception as its cause. It quotes it, with the stack. */
    private static final Pattern QUOTED_TIMEOUT =
            Pattern.compile("(BackendUnavailableException|OutcomeUnknownException|Await\\$OutOfTime): .*\\R\\s+at ");

    /** Why a test failed, and whether the machine stood still meanwhile. */
    private record Failure(Throwable why, boolean stoodStill) {}

    private static final Map<String, Failure> FAILED = new ConcurrentHashMap<>();
    private static final AtomicInteger ALLOWED = new AtomicInteger();
    private static final Map<String, Long> STARTED = new ConcurrentHashMap<>();

    /** Creates the policy; called by {@link java.util.ServiceLoader}. */
    public TestRerunPolicy() {}

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        PauseMeter.start();
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        STARTED.put(test.getUniqueId(), System.nanoTime());
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        Long started = STARTED.remove(test.getUniqueId());
        result.getThrowable().ifPresent(why -> {
            if (result.getStatus() == TestExecutionResult.Status.FAILED) {
                long since = started == null ? System.nanoTime() : started;
                Duration stoodStill = PauseMeter.since(since);
                FAILED.putIfAbsent(test.getUniqueId(), new Failure(why, stoodStill.compareTo(NO_STAND_STILL) >= 0));
                tell(test, why, since);
            }
        });
    }

    private static void tell(TestIdentifier test, Throwable why, long started) {
        Duration took = Duration.ofNanos(System.nanoTime() - started);
        System.out.println("A test failed. test=" + test.getUniqueId() + " took=" + took.toMillis()
                + "ms machineStoodStill=" + PauseMeter.since(started).toMillis() + "ms timeRanOut="
                + timeRanOut(why) + " why=" + why);
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        decide(context);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        // Pauses while the test waited for its start did it no harm.
        STARTED.replace(context.getUniqueId(), System.nanoTime());
        decide(context);
    }

    private static void decide(ExtensionContext context) {
        Failure failure = FAILED.get(context.getUniqueId());
        if (failure == null) {
            return;
        }
        Throwable why = failure.why();
        if (!timeRanOut(why)) {
            throw new AssertionError("The test is not rerun, because its failure was not a timeout.", why);
        }
        if (!failure.stoodStill() && ALLOWED.incrementAndGet() > AT_MOST) {
            throw new AssertionError("Too many tests in this process timed out. atMost=" + AT_MOST, why);
        }
    }

    /** Lets the tests of one class begin anew. Failures of other tests stay known, or they would run again. */
    static void forget(Class<?> tests) {
        FAILED.keySet().removeIf(id -> id.contains(tests.getName()));
        ALLOWED.set(0);
    }

    /** Whether a failure says only that something did not happen, or was not answered, in time. */
    static boolean timeRanOut(Throwable failure) {
        for (Throwable why = failure; why != null; why = why.getCause()) {
            if (why instanceof Await.OutOfTime
                    || why instanceof BackendUnavailableException
                    || why instanceof OutcomeUnknownException
                    || (why instanceof AssertionError
                            && QUOTED_TIMEOUT
                                    .matcher(String.valueOf(why.getMessage()))
                                    .find())) {
                return true;
            }
        }
        return false;
    }
}
