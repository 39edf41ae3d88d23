package io.locker.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A process that a test or a benchmark has started. Its output goes to a file unless the caller asks for a pipe, so the
 * process cannot block on it. Every wait has a deadline, and {@link #close} kills the process and its descendants.
 */
public final class TestProcess implements AutoCloseable {
    /** The default deadline of a wait. It allows for a JVM that starts on an overloaded machine. */
    public static final Duration DEADLINE = Duration.ofMinutes(2);

    private static final int POLL_MILLIS = 200;

    private final List<String> command;
    private final Process process;
    private final @Nullable Path out;
    private final @Nullable Path err;
    private final List<Path> temporaryFiles;

    /**
     * The result of a process that has ended.
     *
     * @param exitCode the exit code; after a signal, 128 plus the signal's number
     * @param output the text that the process wrote
     */
    public record Result(int exitCode, String output) {

        /**
         * Returns the output of a process that must have succeeded.
         *
         * @return the output
         * @throws AssertionError if the exit code is not zero
         */
        public String requireSuccess() {
            if (exitCode != 0) {
                throw new AssertionError("The process failed. exitCode=" + exitCode + " output=" + output);
            }
            return output;
        }
    }

    private TestProcess(ProcessBuilder builder, List<Path> temporaryFiles) throws IOException {
        this.command = List.copyOf(builder.command());
        this.process = builder.start();
        this.out = fileOf(builder.redirectOutput());
        this.err = fileOf(builder.redirectError());
        this.temporaryFiles = temporaryFiles;
    }

    private static @Nullable Path fileOf(Redirect redirect) {
        return redirect.file() == null ? null : redirect.file().toPath();
    }

    /**
     * Prepares a process.
     *
     * @param command the program and its arguments
     * @return a builder
     */
    public static Builder command(String... command) {
        return command(List.of(command));
    }

    /**
     * Prepares a process.
     *
     * @param command the program and its arguments
     * @return a builder
     */
    public static Builder command(List<String> command) {
        return new Builder(command);
    }

    /**
     * Prepares a JVM with the class path of this process and the options {@link ChildJvm#QUICK_START}.
     *
     * @param options further options of the JVM
     * @param main the main class
     * @param arguments the arguments of the main class
     * @return a builder
     */
    public static Builder java(List<String> options, Class<?> main, String... arguments) {
        List<String> command = ChildJvm.command("-cp", System.getProperty("java.class.path"));
        command.addAll(options);
        command.add(main.getName());
        command.addAll(List.of(arguments));
        return command(command);
    }

    /**
     * Returns the process ID.
     *
     * @return the ID
     */
    public long pid() {
        return process.pid();
    }

    /**
     * Tests whether the process is alive.
     *
     * @return false if it has ended
     */
    public boolean isAlive() {
        return process.isAlive();
    }

    /**
     * Returns the descendants that are alive now.
     *
     * @return the children, their children, and so on
     */
    public List<ProcessHandle> descendants() {
        return process.descendants().toList();
    }

    /**
     * Returns the output so far.
     *
     * @return the text, which is empty if the output is {@linkplain Builder#pipeOutput piped}
     */
    public String out() {
        return read(out);
    }

    /**
     * Returns the error output so far.
     *
     * @return the text, which is empty unless the errors are {@linkplain Builder#separateErrors separate}
     */
    public String err() {
        return read(err);
    }

    /** Tolerates malformed bytes, because the process may be in the middle of a character. */
    private static String read(@Nullable Path file) {
        try {
            return file == null ? "" : new String(Files.readAllBytes(file), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns the reader of {@linkplain Builder#pipeOutput piped} output. Its reads have no deadline.
     *
     * @return the same reader on each call
     */
    public BufferedReader reader() {
        return process.inputReader(UTF_8);
    }

    /**
     * Waits until the output contains a text, and fails at once if the process ends without writing it.
     *
     * @param text the text
     * @return this process
     */
    public TestProcess awaitOut(String text) {
        return awaitText(this::out, text);
    }

    /**
     * Waits until the error output contains a text, and fails at once if the process ends without writing it.
     *
     * @param text the text
     * @return this process
     */
    public TestProcess awaitErr(String text) {
        return awaitText(this::err, text);
    }

    private TestProcess awaitText(Supplier<String> stream, String text) {
        Await.until(DEADLINE, "output " + text, () -> {
            boolean ended = !process.isAlive(); // checked first, because the text may be written just before the end
            boolean found = stream.get().contains(text);
            if (ended && !found) {
                throw new AssertionError("The process ended without the expected output. text=" + text + describe());
            }
            return found;
        });
        return this;
    }

    /** Waits for the end of the process, for at most {@link #DEADLINE}. */
    public void awaitEnd() {
        exitCode(DEADLINE);
    }

    /**
     * Waits for the end of the process, for at most {@link #DEADLINE}.
     *
     * @return the exit code; after a signal, 128 plus the signal's number
     */
    public int exitCode() {
        return exitCode(DEADLINE);
    }

    /**
     * Waits for the end of the process.
     *
     * @param atMost the maximum wait
     * @return the exit code; after a signal, 128 plus the signal's number
     * @throws Await.OutOfTime if the process is still alive; the message contains its output
     */
    public int exitCode(Duration atMost) {
        try {
            Await.until(atMost, "the end of the process", this::endsSoon);
        } catch (Await.OutOfTime e) {
            throw new Await.OutOfTime("The process did not end in time. atMost=" + atMost + describe(), null);
        }
        return process.exitValue();
    }

    /** Clean-up must also work on an interrupted thread, so an interrupt is kept for the caller. */
    private boolean endsSoon() {
        boolean interrupted = Thread.interrupted();
        try {
            return process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            interrupted = true;
            throw new AssertionError("The thread was interrupted while it waited for a process." + describe(), e);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private String describe() {
        return " command=" + command.getFirst() + " pid=" + pid() + " out=" + out() + " err=" + err();
    }

    /**
     * Writes a text to the input of the process, and flushes it.
     *
     * @param text the text, including any line break
     */
    public void type(String text) {
        try {
            process.getOutputStream().write(text.getBytes(UTF_8));
            process.getOutputStream().flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Closes the input of the process. */
    public void closeInput() {
        try {
            process.getOutputStream().close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Sends a signal to the process, but not to its descendants.
     *
     * @param name the signal, such as {@code TERM}
     */
    public void signal(String name) {
        Signals.send(name, pid());
    }

    /** Kills the process and its descendants, and waits for the end of the process. The output remains readable. */
    public void kill() {
        if (process.isAlive()) { // the ID of a process that has ended may belong to another process
            List<ProcessHandle> descendants = descendants();
            process.destroyForcibly();
            descendants.forEach(ProcessHandle::destroyForcibly);
            awaitEnd();
        }
    }

    /** {@linkplain #kill Kills} the process, closes its pipes, and deletes its temporary files. */
    @Override
    public void close() {
        kill();
        process.destroyForcibly();
        delete(temporaryFiles);
    }

    private static void delete(List<Path> files) {
        files.forEach(file -> file.toFile().delete());
    }

    /** The settings of a process. By default, its output and errors go to one temporary file. */
    public static final class Builder {
        private final ProcessBuilder builder;
        private @Nullable Redirect output;
        private @Nullable Redirect errors;
        private boolean separateErrors;

        private Builder(List<String> command) {
            builder = new ProcessBuilder(List.copyOf(command));
        }

        /**
         * Sets the working directory.
         *
         * @param directory the directory
         * @return this builder
         */
        public Builder directory(Path directory) {
            builder.directory(directory.toFile());
            return this;
        }

        /**
         * Changes the environment, which starts as a copy of that of this process.
         *
         * @param change a function that adds and removes variables
         * @return this builder
         */
        public Builder environment(Consumer<Map<String, String>> change) {
            change.accept(builder.environment());
            return this;
        }

        /**
         * Sets an environment variable.
         *
         * @param name the name
         * @param value the value
         * @return this builder
         */
        public Builder environment(String name, String value) {
            return environment(variables -> variables.put(name, value));
        }

        /**
         * Sets the source of the input. The default is a pipe, to which {@link TestProcess#type} writes.
         *
         * @param source the source
         * @return this builder
         */
        public Builder input(Redirect source) {
            builder.redirectInput(source);
            return this;
        }

        /**
         * Appends the output to a file that outlasts the process.
         *
         * @param file the file
         * @return this builder
         */
        public Builder appendOutputTo(Path file) {
            output = Redirect.appendTo(file.toFile());
            return this;
        }

        /**
         * Sends the output to {@link TestProcess#reader}, which the caller must drain.
         *
         * @return this builder
         */
        public Builder pipeOutput() {
            output = Redirect.PIPE;
            return this;
        }

        /**
         * Collects the errors apart from the output, for {@link TestProcess#err}.
         *
         * @return this builder
         */
        public Builder separateErrors() {
            separateErrors = true;
            return this;
        }

        /**
         * Appends the errors to a separate file that outlasts the process.
         *
         * @param file the file
         * @return this builder
         */
        public Builder appendErrorsTo(Path file) {
            errors = Redirect.appendTo(file.toFile());
            return separateErrors();
        }

        /**
         * Sends the errors to the error stream of this process.
         *
         * @return this builder
         */
        public Builder inheritErrors() {
            errors = Redirect.INHERIT;
            return separateErrors();
        }

        /**
         * Starts the process.
         *
         * @return the process, which the caller must close
         * @throws UncheckedIOException if the program cannot be started
         */
        public TestProcess start() {
            List<Path> temporaryFiles = new ArrayList<>();
            try {
                builder.redirectOutput(output != null ? output : temporaryFile(temporaryFiles));
                builder.redirectErrorStream(!separateErrors);
                if (separateErrors) {
                    builder.redirectError(errors != null ? errors : temporaryFile(temporaryFiles));
                }
                return new TestProcess(builder, temporaryFiles);
            } catch (IOException e) {
                delete(temporaryFiles);
                throw new UncheckedIOException(e);
            }
        }

        private static Redirect temporaryFile(List<Path> files) throws IOException {
            Path file = Files.createTempFile("locker-process-", ".txt");
            files.add(file);
            return Redirect.appendTo(file.toFile());
        }

        /**
         * Runs the process to its end, for at most {@link TestProcess#DEADLINE}.
         *
         * @return the exit code and the output
         */
        public Result run() {
            return run(DEADLINE);
        }

        /**
         * Runs the process to its end. A piped input is closed at once.
         *
         * @param atMost the time after which the process is killed
         * @return the exit code and the output
         * @throws Await.OutOfTime if the process had to be killed
         */
        public Result run(Duration atMost) {
            try (TestProcess process = start()) {
                process.closeInput();
                return new Result(process.exitCode(atMost), process.out());
            }
        }
    }
}
