package io.locker.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.locker.testkit.TestProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ChildCommandBuilderTest {
    @Test
    void aCommandWithAnEqualsSignCanBeSentQuit(@TempDir Path directory) throws IOException {
        Executables executables = new Executables(System.getenv("PATH"));
        assumeTrue(Files.exists(Path.of("/proc/self/status")) && executables.knows("env", "default-signal"));
        Path command = Files.writeString(directory.resolve("day=1"), "#!/bin/sh\nexec grep SigBlk /proc/self/status\n");
        assertThat(command.toFile().setExecutable(true)).isTrue();
        RunOptions options = RunParser.parse(List.of("a", "--", command.toString()));

        TestProcess.Result result = TestProcess.command(ChildCommandBuilder.prepare(options, executables))
                .run();

        assertThat(result.requireSuccess()).matches("SigBlk:\\s+0+\\s*");
    }

    @Nested
    class TheEnvironment {
        private final GrantEnvironment mark = new GrantEnvironment("a", "1024", "s1");

        @Test
        void describesOnlyItsOwnLock() {
            Map<String, String> environment = new HashMap<>(Map.of("LOCKER_NAME", "outer", "HOME", "/root"));
            ChildCommandBuilder.setEnvironment(environment, mark);
            assertThat(environment)
                    .isEqualTo(Map.of(
                            "LOCKER_NAME", "a",
                            "LOCKER_TOKEN", "1024",
                            "LOCKER_SESSION", "s1",
                            "LOCKER_HELD", "1",
                            "HOME", "/root"));
        }

        @Test
        void hasTheLocaleOfTheCaller() {
            Map<String, String> given = new HashMap<>(Map.of("LC_ALL", "C.UTF-8", "LOCKER_CALLER_LC_ALL", "=C"));
            ChildCommandBuilder.setEnvironment(given, mark);
            assertThat(given).containsEntry("LC_ALL", "C").doesNotContainKey("LOCKER_CALLER_LC_ALL");
            Map<String, String> none = new HashMap<>(Map.of("LC_ALL", "C.UTF-8", "LOCKER_CALLER_LC_ALL", "-"));
            ChildCommandBuilder.setEnvironment(none, mark);
            assertThat(none).doesNotContainKeys("LC_ALL", "LOCKER_CALLER_LC_ALL");
        }
    }
}
