package io.locker.houserules;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Runs a command to its end, or to the end of its time, and says what it printed. */
final class Shell {

    /** How a command ended; {@code output} has what it wrote to either stream. */
    record Result(int exitCode, String output) {}

    private final Path directory;
    private final Map<String, String> environment;

    Shell(Path directory, Map<String, String> environment) {
        this.directory = directory;
        this.environment = Map.copyOf(environment);
    }

    Result run(Duration atMost, List<String> command) {
        try {
            Path output = Files.createTempFile("locker-shell", ".txt");
            try {
                return run(atMost, command, output);
            } finally {
                Files.delete(output);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Result run(Duration atMost, List<String> command, Path output) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().put("LOCKER_SERVER_WARM_UP", "false"); // it would only cost the build time
        builder.environment().putAll(environment);
        Process process = builder.start();
        process.getOutputStream().close();
        boolean ended = false;
        try {
            ended = process.waitFor(atMost.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
        String printed = Files.readString(output);
        if (!ended) {
            throw new IllegalStateException(
                    "The command did not end in time. command=" + command + " time=" + atMost + "\n" + printed);
        }
        return new Result(process.exitValue(), printed);
    }
}
