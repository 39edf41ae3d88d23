package io.locker.cli;

import io.locker.cli.commands.LockerCommand;
import io.locker.cli.run.RunCommand;
import io.locker.cli.support.CachedSqlite;
import io.locker.cli.support.CallerProperties;
import io.locker.cli.support.CommandException;
import io.locker.cli.support.ExitCode;
import io.locker.cli.support.FailureReporter;
import io.locker.cli.support.QuietLogs;
import io.locker.cli.support.Terminal;
import io.locker.internal.provider.MixedVersions;
import java.util.List;

/**
 * The {@code locker} command.
 *
 * <p>{@code run} has its own argument parser, so that it loads only what it needs; picocli parses all other commands.
 */
public final class Main {
    private static final char UNDECODABLE = '\ufffd';

    private Main() {}

    /** Runs the command and exits the process. */
    public static void main(String[] words) {
        CachedSqlite.useIfExecutable();
        CallerProperties.apply();
        System.exit(run(words));
    }

    static int run(String... words) {
        QuietLogs.unlessSet();
        MixedVersions.disableWarning();
        return FailureReporter.guard(
                () -> {
                    checkEncoding(words);
                    return dispatch(words);
                },
                words);
    }

    private static int dispatch(String... words) throws InterruptedException {
        List<String> all = List.of(words);
        boolean isRun = !all.isEmpty() && all.getFirst().equals("run");
        if (isRun && (all.contains("--") || !(all.contains("--help") || all.contains("-h")))) {
            return RunCommand.run(all.subList(1, all.size()));
        }
        int code = isRun ? LockerCommand.run("run", "--help") : LockerCommand.run(words);
        if (code == ExitCode.OK) {
            Terminal.checkOutput();
        }
        return code;
    }

    /** Bytes that are no text on the way in would be other bytes on the way out. */
    private static void checkEncoding(String... words) {
        for (String word : words) {
            if (word.indexOf(UNDECODABLE) >= 0) {
                throw CommandException.usage("An argument is not valid in the locale's encoding. encoding="
                        + System.getProperty("sun.jnu.encoding") + " argument=" + word);
            }
        }
    }
}
