package io.locker.houserules;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.locker.cli.commands.LockerCommand;
import io.locker.cli.run.RunCommand;
import io.locker.cli.support.FailureReporter;
import io.locker.cli.support.Terminal;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.testkit.Await;
import io.locker.testkit.TestProcess;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.util.List;

/** Runs commands one after another in one other JVM, because a start costs more than most commands. */
final class CommandRunner implements AutoCloseable {
    private static final String END = "\0";

    private final TestProcess process;

    CommandRunner(Path workingDirectory) {
        process = TestProcess.java(List.of(), Loop.class)
                .directory(workingDirectory)
                .environment("LOCKER_REQUEST_TIMEOUT", "60s")
                .start();
    }

    /** Returns what a command printed, followed by its exit code. Interrupts it once it has printed {@code until}. */
    String run(String command, String until) {
        int start = process.out().length();
        process.type(command + "\n");
        Await.until(TestProcess.DEADLINE, command, () -> printed(start, END) || printed(start, until));
        process.type("\n");
        Await.until(TestProcess.DEADLINE, command + " ends", () -> printed(start, END));
        return process.out().substring(start).replace(END, "");
    }

    String run(String command) {
        return run(command, END);
    }

    private boolean printed(int start, String text) {
        return process.out().indexOf(text, start) >= 0;
    }

    @Override
    public void close() {
        process.close();
    }

    /** Runs each line of its input as a command. An empty line interrupts the command. */
    public static final class Loop {
        private Loop() {}

        /** Runs commands until the input ends. */
        public static void main(String[] arguments) throws IOException {
            BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
            Thread running = null;
            for (String line = input.readLine(); line != null; line = input.readLine()) {
                String[] words = line.split(" ", -1);
                if (!line.isEmpty()) {
                    running =
                            DaemonThreads.start("command", () -> Terminal.out().println("exit=" + run(words) + END));
                } else if (running != null) {
                    running.interrupt();
                }
            }
            Runtime.getRuntime().halt(0);
        }

        private static int run(String... words) {
            return FailureReporter.guard(
                    () -> words[0].equals("run")
                            ? RunCommand.run(List.of(words).subList(1, words.length))
                            : LockerCommand.run(words),
                    words);
        }
    }
}
