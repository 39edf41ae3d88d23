package io.locker.cli.run;

import io.locker.cli.support.CallerEnvironment;
import io.locker.cli.support.CommandException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/**
 * The command as it is started: behind {@code env} where its signals need that. That program replaces itself by the
 * command, which so gets its process id.
 */
final class ChildCommandBuilder {
    private ChildCommandBuilder() {}

    /**
     * Checks the command, and returns the wrapped words to start.
     *
     * @throws CommandException if there is no such command, or it was to die with this process and cannot
     */
    static List<String> prepare(RunOptions options, Executables executables) {
        String command = options.command().getFirst();
        executables.check(command);
        Watchdog.requireIfDemanded(options.care().dieWithParent(), Watchdog.programs());
        List<String> words = new ArrayList<>(withSignals(executables, Long.getLong("locker.caller.ignored", 0)));
        if (!words.isEmpty() && command.contains("=")) {
            // env would take such a word for a variable. With 0, nice only replaces itself by the command.
            if (executables.find("nice").isEmpty()) {
                return options.command();
            }
            words.addAll(List.of("nice", "-n", "0", "--"));
        }
        words.addAll(options.command());
        return words;
    }

    /**
     * Returns the words before a command that let it get every signal but the ignored ones; none where they are not
     * needed, or {@code env} cannot do that. A process does not inherit an ignored signal for which the JVM has a
     * handler. In the command, glibc's signals 32 and 33 are always ignored.
     *
     * @param ignored a mask whose lowest bit stands for signal 1
     */
    private static List<String> withSignals(Executables executables, long ignored) {
        if (ignored == 0 || !executables.knows("env", "default-signal")) {
            return List.of();
        }
        StringJoiner signals = new StringJoiner(",", "--ignore-signal=", "");
        for (long rest = ignored; rest != 0; rest &= rest - 1) {
            signals.add(Integer.toString(Long.numberOfTrailingZeros(rest) + 1));
        }
        return List.of("env", "--default-signal=QUIT", signals.toString(), "--");
    }

    /**
     * Undoes in the child's environment what the launcher did for this process, and adds what is known of the lock:
     * last, so that a command within a command sees its own lock.
     */
    static void setEnvironment(Map<String, String> environment, GrantEnvironment grant) {
        CallerEnvironment.restore(environment);
        environment.put("LOCKER_NAME", grant.name());
        environment.put("LOCKER_TOKEN", grant.token());
        environment.put("LOCKER_SESSION", grant.session());
        environment.put("LOCKER_HELD", "1");
    }
}
