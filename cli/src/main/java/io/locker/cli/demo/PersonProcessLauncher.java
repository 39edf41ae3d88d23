package io.locker.cli.demo;

import io.locker.cli.Main;
import io.locker.cli.support.CommandException;
import io.locker.cli.support.ExitCode;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.ArrayList;
import java.util.List;

/** Starts another process of this program, and sends signals to it. */
final class PersonProcessLauncher {

    private PersonProcessLauncher() {}

    /**
     * Starts a person's program with the given command line.
     *
     * @param at where the locks live; not in the command line, which everybody can read
     */
    static Process start(String at, List<String> words) throws IOException {
        List<String> command = new ArrayList<>(java());
        command.addAll(words);
        ProcessBuilder builder = new ProcessBuilder(command).redirectError(Redirect.INHERIT);
        builder.environment().put("LOCKER_AT", at);
        return builder.start();
    }

    /** Returns this JVM's command, with its options for a fast start; a plain one if the system does not reveal it. */
    private static List<String> java() {
        ProcessHandle.Info self = ProcessHandle.current().info();
        List<String> arguments = List.of(self.arguments().orElse(new String[0]));
        int main = Math.max(arguments.indexOf("-jar") + 1, arguments.indexOf(Main.class.getName()));
        List<String> command = new ArrayList<>();
        if (main > 0 && self.command().isPresent()) {
            command.add(self.command().get());
            command.addAll(arguments.subList(0, main + 1));
        } else {
            command.add(System.getProperty("java.home") + "/bin/java");
            command.addAll(List.of("-cp", System.getProperty("java.class.path"), Main.class.getName()));
        }
        return command;
    }

    /** Every shell can send any signal; a program {@code kill} need not be there. */
    static void signal(Process process, String signal) throws InterruptedException {
        int code;
        try {
            code = new ProcessBuilder("/bin/sh", "-c", "kill -s \"$0\" \"$1\"", signal, Long.toString(process.pid()))
                    .redirectError(Redirect.INHERIT)
                    .start()
                    .waitFor();
        } catch (IOException e) {
            throw new CommandException(ExitCode.CANNOT_EXECUTE, "The demo needs /bin/sh to freeze a process. why=" + e);
        }
        if (code != 0) {
            throw new CommandException(
                    ExitCode.INTERNAL, "A process could not be signalled. signal=" + signal + " pid=" + process.pid());
        }
    }
}
