package io.locker.jdbc.file;

import io.locker.testkit.ChildJvm;
import io.locker.testkit.TestProcess;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A running {@link FileStoreProgram}. Closing it ends the process, whatever its state. */
final class FileStoreProcess implements AutoCloseable {
    private static final long PATIENCE_SECONDS = 60;

    private final TestProcess process;
    private final BlockingQueue<String> answers = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> wakeUps = new LinkedBlockingQueue<>();

    private FileStoreProcess(TestProcess process) {
        this.process = process;
        Thread reader = new Thread(this::read, "reader of process " + process.pid());
        reader.setDaemon(true);
        reader.start();
    }

    /** Starts a process that uses a directory, and waits until it has opened it. */
    static FileStoreProcess start(Path directory) {
        return start(List.of(), directory, Duration.ofSeconds(30));
    }

    /** Starts a process with a command prefix, such as one that changes the user. */
    static FileStoreProcess start(List<String> before, Path directory, Duration requestTimeout) {
        FileStoreProcess started = begin(before, directory, requestTimeout);
        String answer = started.answer();
        if (!answer.equals("ready")) {
            throw new AssertionError(
                    "The process did not begin as it should. answer=" + answer + " then=" + started.answers);
        }
        return started;
    }

    /** Starts a process that is expected to end at once, and returns its first line of output. */
    static String refusal(List<String> before, Path directory) {
        try (FileStoreProcess started = begin(before, directory, Duration.ofSeconds(5))) {
            return started.answer();
        }
    }

    /** Starts a process without waiting for anything. */
    static FileStoreProcess begin(List<String> before, Path directory, Duration requestTimeout) {
        List<String> command = new ArrayList<>(before);
        command.addAll(ChildJvm.command());
        command.addAll(List.of(
                "-Xmx64m",
                "-cp",
                before.isEmpty() ? System.getProperty("java.class.path") : ReadableClassPath.path(),
                FileStoreProgram.class.getName(),
                directory.toString(),
                String.valueOf(requestTimeout.toSeconds())));
        return new FileStoreProcess(TestProcess.command(command).pipeOutput().start());
    }

    private void read() {
        try (BufferedReader lines = process.reader()) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.startsWith("woken ")) {
                    wakeUps.add(line);
                } else {
                    answers.add(line);
                }
            }
        } catch (IOException e) {
            answers.add("ended: " + e);
        }
    }

    /** Sends a command without waiting for its answer. */
    void send(String command) {
        process.type(command + "\n");
    }

    /** Waits for the next answer. */
    String answer() {
        return next(answers);
    }

    /** Sends a command and waits for its answer. */
    String ask(String command) {
        send(command);
        return answer();
    }

    /** Waits for the next wake-up of one of its sessions. */
    String wakeUp() {
        return next(wakeUps);
    }

    private String next(BlockingQueue<String> queue) {
        try {
            String line = queue.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
            if (line == null) {
                throw new AssertionError("The process did not answer. alive=" + process.isAlive());
            }
            return line;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("The test was interrupted while it waited.", e);
        }
    }

    /** Lets the process exit normally. */
    void end() {
        process.closeInput();
        process.awaitEnd();
    }

    /** Ends the process the way that a crash does. */
    void kill() {
        process.kill();
    }

    /** Suspends the process without its knowledge. */
    void freeze() {
        process.signal("STOP");
    }

    /** Resumes the process. */
    void thaw() {
        process.signal("CONT");
    }

    @Override
    public void close() {
        process.close();
    }
}
