package io.locker.server.process;

import io.locker.testkit.TestProcess;
import io.locker.testkit.server.Programs;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A program in another language, on a script of these tests. */
public final class ScriptProcess implements AutoCloseable {
    private final TestProcess process;

    /** Starts a script that lies beside a class, from a copy in a directory, where it may find what it needs. */
    public ScriptProcess(Path directory, String interpreter, Class<?> beside, String script, List<String> arguments) {
        try {
            Path file = directory.resolve(script);
            try (InputStream in = beside.getResourceAsStream(script)) {
                if (in == null) {
                    throw new IllegalStateException("There is no such script. name=" + script);
                }
                // Another program may be reading the copy that is there.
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

    /** Returns all that it printed. */
    public String output() {
        return process.out();
    }

    /** Waits until it has printed something. */
    public void awaitText(String text) {
        process.awaitOut(text);
    }

    /** Waits until it has ended, as it should. */
    public void awaitSuccess(Duration atMost) {
        new TestProcess.Result(process.exitCode(atMost), process.out()).requireSuccess();
    }

    /** Says a line to it. */
    public void say(String line) {
        process.type(line + '\n');
    }

    /** Sends it a signal. */
    public void signal(String name) {
        process.signal(name);
    }

    @Override
    public void close() {
        process.close();
    }
}
