package io.locker.server.process;

import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.Programs;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A process that runs one of these tests' scripts in another language. */
public final class ScriptProcess implements AutoCloseable {
    private final TestProcess process;

    /** Copies a script from the resources of a class into a directory with its dependencies, and starts it. */
    public ScriptProcess(Path directory, String interpreter, Class<?> beside, String script, List<String> arguments) {
        try {
            Path file = directory.resolve(script);
            try (InputStream in = beside.getResourceAsStream(script)) {
                if (in == null) {
                    throw new IllegalStateException("There is no such script. name=" + script);
                }
                // Another process may be reading the existing copy.
                if (Files.notExists(file)) {
                    Files.copy(in, file);
                }
            }
            List<String> command = new ArrayList<>(List.of(interpreter, file.toString()));
            command.addAll(arguments);
            process = TestProcess.command(command).directory(directory).start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Finds Node.js, or skips the test. */
    public static String node() {
        return Programs.need("node", "node", "/usr/bin/node", "/usr/local/bin/node")
                .toString();
    }

    /** Returns everything that the process has printed. */
    public String output() {
        return process.out();
    }

    /** Waits until the process has printed the given text. */
    public void awaitText(String text) {
        process.awaitOut(text);
    }

    /** Waits until the process has exited successfully. */
    public void awaitSuccess(Duration atMost) {
        new TestProcess.Result(process.exitCode(atMost), process.out()).requireSuccess();
    }

    /** Writes a line to the process's standard input. */
    public void say(String line) {
        process.type(line + '\n');
    }

    /** Sends a signal to the process. */
    public void signal(String name) {
        process.signal(name);
    }

    @Override
    public void close() {
        process.close();
    }
}
