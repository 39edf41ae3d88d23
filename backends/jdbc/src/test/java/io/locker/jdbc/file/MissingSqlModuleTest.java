package io.locker.jdbc.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.BackendUnavailableException;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.TestServers;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A Java runtime that was linked without {@code java.sql}. */
final class MissingSqlModuleTest {
    /** Opens each address, and prints why it cannot. */
    static final class Program {
        private Program() {}

        public static void main(String[] addresses) {
            for (String address : addresses) {
                try {
                    Locker.open(address).close();
                } catch (BackendUnavailableException e) {
                    System.out.println(e.getMessage());
                }
            }
        }
    }

    @Test
    void bothBackendsNameTheModule(@TempDir Path directory) throws Exception {
        String said = TestProcess.java(
                        List.of("--limit-modules=java.base"),
                        Program.class,
                        "file:" + directory,
                        "postgresql://127.0.0.1:" + TestServers.freePort() + "/locks")
                .run()
                .output();

        assertThat(said).contains("module=java.sql scheme=file", "module=java.sql scheme=postgresql");
    }
}
