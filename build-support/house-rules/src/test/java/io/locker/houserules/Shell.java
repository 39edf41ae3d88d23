package io.locker.houserules;

import io.locker.testkit.TestProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Runs commands in one directory and with one environment. */
final class Shell {

    private final Path directory;
    private final Map<String, String> environment;

    Shell(Path directory, Map<String, String> environment) {
        this.directory = directory;
        this.environment = Map.copyOf(environment);
    }

    TestProcess.Result run(Duration atMost, List<String> command) {
        return TestProcess.command(command)
                .directory(directory)
                .environment(variables -> variables.putAll(environment))
                .run(atMost);
    }
}
