package io.locker.testsupport.hang;

import java.lang.management.LockInfo;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Prints the stacks of all threads and exits the JVM if no test has started or finished for {@code -Dtest.hangSeconds}.
 * JUnit's timeout only interrupts a test, which does not end a deadlock on monitors, and it does not cover
 * constructors. Maven fails the build when a test JVM exits, and reruns nothing.
 *
 * <p>Without the property, as in an IDE, or with the value 0, this listener does nothing.
 *
 * <p>A test that hangs meets three limits. {@code -Pfull} raises the first two.
 *
 * <ol>
 *   <li>After 5 minutes, or its own {@code @Timeout}, JUnit prints the stacks, interrupts the test, and fails it.
 *   <li>After 6 minutes in which no test starts or ends, {@code HungTestGuard} exits the JVM, because a deadlock on
 *       monitors ignores interrupts.
 *   <li>After 8 minutes without output, in CI, {@code .ci/watchdog} ends Maven. CI starts it again only if no test was
 *       running and none had failed.
 * </ol>
 *
 * <p>{@code core} and {@code testkit} are built before this class, and so cannot use it. Instead, JUnit runs their
 * tests on threads that it can abandon.
 */
public final class HungTestGuard implements TestExecutionListener {
    static final String LIMIT_PROPERTY = "test.hangSeconds";
    static final int EXIT_CODE = 3;

    private static final int SHUTDOWN_SECONDS = 30;

    private final int limit = Integer.getInteger(LIMIT_PROPERTY, 0);
    private final Set<String> running = ConcurrentHashMap.newKeySet();

    /** Counts ticks, so that the time during which the machine was suspended does not count. */
    private final AtomicInteger idleSeconds = new AtomicInteger();

    private volatile @Nullable ScheduledExecutorService timer;

    /** Creates the listener; called by {@link java.util.ServiceLoader}. */
    public HungTestGuard() {}

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        if (limit > 0) {
            ScheduledExecutorService started = new ScheduledThreadPoolExecutor(2, task -> {
                Thread thread = new Thread(task, "hung-test-guard");
                thread.setDaemon(true);
                return thread;
            });
            timer = started;
            Future<?> _ = started.scheduleWithFixedDelay(() -> tick(started), 1, 1, TimeUnit.SECONDS);
        }
    }

    @Override
    public void testPlanExecutionFinished(TestPlan plan) {
        ScheduledExecutorService started = timer;
        if (started != null) {
            started.shutdownNow();
        }
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        idleSeconds.set(0);
        running.add(test.getUniqueId());
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        idleSeconds.set(0);
        running.remove(test.getUniqueId());
    }

    private void tick(ScheduledExecutorService executor) {
        if (idleSeconds.incrementAndGet() < limit) {
            return;
        }
        // The shutdown hooks stop the servers, but a hook or the output may wait for a deadlocked thread.
        Future<?> _ = executor.schedule(() -> Runtime.getRuntime().halt(EXIT_CODE), SHUTDOWN_SECONDS, TimeUnit.SECONDS);
        System.err.println(report());
        System.err.flush();
        Runtime.getRuntime().exit(EXIT_CODE);
    }

    private String report() {
        StringBuilder report = new StringBuilder("The tests hang, so the JVM exits. " + LIMIT_PROPERTY + "=" + limit);
        running.stream().sorted().forEach(test -> report.append("\nrunning=").append(test));
        // ThreadInfo.toString() prints only eight frames.
        for (ThreadInfo thread : ManagementFactory.getThreadMXBean().dumpAllThreads(false, false)) {
            report.append("\n\n\"" + thread.getThreadName() + "\" " + thread.getThreadState());
            LockInfo lock = thread.getLockInfo();
            if (lock != null && thread.getLockOwnerName() != null) {
                report.append(" on " + lock + " owned by \"" + thread.getLockOwnerName() + "\"");
            }
            for (StackTraceElement frame : thread.getStackTrace()) {
                report.append("\n\tat ").append(frame);
            }
        }
        return report.toString();
    }
}
