package io.locker.server.process;

import io.locker.testkit.Await;
import io.locker.testkit.Signals;
import io.locker.testkit.server.Programs;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A program in another language, on a script of these tests. */
public final class ScriptProcess implements AutoCloseable {
    private final Process process;
    private final Path output;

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
            output = Files.createTempFile(directory, script, ".out");
            List<String> command = new ArrayList<>(List.of(interpreter, file.toString()));
            command.addAll(arguments);
            process = new ProcessBuilder(command)
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Finds Node.js, or skips the test. */
    public static String node() {
        return Programs.need("node", "node", "/usr/bin/node", "/usr/local/bin/node")
                .toString();
    }

    private long pid() {
        return process.pid();
    }

    /** Returns all that it printed. */
    public String output() {
        try {
            return Files.readString(output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until it has printed something. */
    public void awaitText(String text) {
        Await.until("the program prints " + text, () -> {
            if (!process.isAlive() && !output().contains(text)) {
                throw new AssertionError("The program ended. output=" + output());
            }
            return output().contains(text);
        });
    }

    /** Waits until it has ended, as it should. */
    public void awaitSuccess(Duration atMost) {
        Await.until(atMost, "the program ends", () -> !process.isAlive());
        if (process.exitValue() != 0) {
            throw new AssertionError("The program failed. exit=" + process.exitValue() + " output=" + output());
        }
    }

    /** Says a line to it. */
    public void say(String line) {
        try {
            process.getOutputStream().write((line + '\n').getBytes(StandardCharsets.UTF_8));
            process.getOutputStream().flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sends it a signal. */
    public void signal(String name) {
        Signals.send(name, pid());
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
