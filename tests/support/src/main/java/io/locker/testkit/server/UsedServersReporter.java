package io.locker.testkit.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;

/**
 * Prints the servers that the tests of this process used, and writes them to {@code target/test-servers-N.txt}, where N
 * is Maven's number for the process. JUnit registers this listener wherever this artifact is on the class path.
 *
 * <p>When Maven runs tests in several processes, JUnit treats each class as a separate run; earlier output is not
 * repeated.
 */
public final class UsedServersReporter implements TestExecutionListener {

    private static final AtomicReference<List<String>> PRINTED = new AtomicReference<>(List.of());

    /** Creates the listener; called by {@link java.util.ServiceLoader}. */
    public UsedServersReporter() {}

    @Override
    public void testPlanExecutionFinished(TestPlan plan) {
        List<String> table = TestServers.table();
        if (table.equals(PRINTED.getAndSet(table))) {
            return;
        }
        System.out.println("Servers used by the tests:");
        table.forEach(line -> System.out.println("  " + line));
        Path target = Path.of("target");
        if (Files.isDirectory(target)) {
            try {
                Files.write(
                        target.resolve("test-servers-" + System.getProperty("surefire.forkNumber", "1") + ".txt"),
                        table);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
