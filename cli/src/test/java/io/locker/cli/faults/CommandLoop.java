package io.locker.cli.faults;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.locker.cli.commands.LockerCommand;
import io.locker.cli.run.RunCommand;
import io.locker.cli.support.FailureReporter;
import io.locker.cli.support.QuietLogs;
import io.locker.cli.support.Terminal;
import io.locker.internal.concurrent.DaemonThreads;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.List;

/** Runs one command for each line of input, whose words are separated by tabs. An empty line interrupts the command. */
public final class CommandLoop {
    /** Precedes the exit code, which follows the output of each command. */
    static final String EXIT = "\0exit ";

    private CommandLoop() {}

    /** Runs commands until the input ends. */
    public static void main(String[] arguments) throws IOException {
        QuietLogs.unlessSet();
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        Thread running = null;
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            String[] words = line.split("\t", -1);
            if (!line.isEmpty()) {
                running = DaemonThreads.start("command", () -> Terminal.out().println(EXIT + run(words)));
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
