package io.locker.testsupport.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;

/**
 * Writes the servers that the tests of this process used, with their versions, to {@code target/test-servers-N.txt},
 * where N is Maven's number for the process.
 */
public final class UsedServersReporter implements TestExecutionListener {

    /** Creates the listener; called by {@link java.util.ServiceLoader}. */
    public UsedServersReporter() {}

    @Override
    public void testPlanExecutionFinished(TestPlan plan) {
        List<String> table = TestServers.table();
        Path target = Path.of("target");
        if (!table.isEmpty() && Files.isDirectory(target)) {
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
