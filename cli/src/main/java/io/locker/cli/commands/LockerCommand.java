package io.locker.cli.commands;

import io.locker.cli.support.ArgumentRedactor;
import io.locker.cli.support.CommandException;
import io.locker.cli.support.ExitCode;
import io.locker.cli.support.FailureReporter;
import io.locker.cli.support.Terminal;
import io.locker.internal.provider.LockerJar;
import io.locker.internal.text.NearestName;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * The root of the picocli command hierarchy. {@code run} is only described here.
 *
 * <p>The commands that inspect or break locks create no tables, topics or files. If Locker has never been used at the
 * address, {@code watch}, {@code nis-map}, {@code ui} and a live {@code top} wait until it is set up, {@code top
 * --once} exits with 69, and the others find no locks. On {@code kafka:} and {@code rabbitmq:}, even these commands
 * write an empty entry to the topic or stream.
 *
 * <p>These commands print a notice if Locker has never been used at the address. The default {@code file:} store and
 * {@code etcd:} just look empty, without that notice.
 */
@Command(
        name = "locker",
        description = "Runs commands under distributed locks, and inspects those locks.",
        synopsisSubcommandLabel = "COMMAND",
        versionProvider = LockerCommand.Version.class,
        mixinStandardHelpOptions = true,
        subcommands = {
            RunCommandHelp.class,
            ListCommand.class,
            ShowCommand.class,
            WaitCommand.class,
            ForceUnlockCommand.class,
            WatchCommand.class,
            JobsCommand.class,
            TopCommand.class,
            UiCommand.class,
            DoctorCommand.class,
            ServerPlaceholderCommand.class,
            ClusterCommand.class,
            SetupCommand.class,
            SchemaCommand.class,
            NisAccountsCommand.class,
            NisMapCommand.class,
            DemoCommand.class,
            DemoPersonCommand.class,
            CompletionCommand.class,
            ManualPageCommand.class,
            ClassCacheTrainingCommand.class,
            HelpCommand.class
        })
public final class LockerCommand implements Callable<Integer> {
    /** What other tools call a command, by its name here. */
    private static final Map<String, List<String>> SYNONYMS = Map.of(
            "ls", List.of("list", "locks", "ps", "dir"),
            "show", List.of("status", "stat", "info", "inspect", "describe", "get"),
            "run", List.of("exec", "lock", "acquire"),
            "unlock", List.of("release", "break", "rm", "delete"),
            "jobs", List.of("history", "runs"),
            "watch", List.of("monitor", "follow", "tail"));

    /** Runs any command except {@code run}, and returns the exit code. */
    public static int run(String... words) {
        return commandLine().execute(words);
    }

    /** Returns all commands and their options. */
    static CommandLine commandLine() {
        return CommandExamples.addTo(new CommandLine(new LockerCommand()))
                .setExpandAtFiles(false) // @daily is a lock name
                .setOut(new PrintWriter(Terminal.out(), true, StandardCharsets.UTF_8))
                .setErr(new PrintWriter(Terminal.err(), true, StandardCharsets.UTF_8))
                .setParameterExceptionHandler(
                        (failure, words) -> FailureReporter.tell(CommandException.usage(explain(failure)), words))
                .setExecutionExceptionHandler((failure, command, result) ->
                        FailureReporter.tell(failure, result.originalArgs().toArray(String[]::new)));
    }

    private static String explain(ParameterException failure) {
        CommandLine command = failure.getCommandLine();
        String name = command.getCommandSpec().qualifiedName();
        String help = " help=locker help" + (command.getParent() == null ? "" : " " + name.split(" ", -1)[1]);
        List<String> unmatched = failure instanceof UnmatchedArgumentException unknown
                ? unknown.getUnmatched()
                : command.getUnmatchedArguments();
        String word = unmatched.isEmpty() ? "" : ArgumentRedactor.withoutValue(unmatched.getFirst());
        if (word.startsWith("-") && isOptionOfASubcommand(command, word)) {
            return "An option must follow its command, as in: " + name + " COMMAND " + word + ". option=" + word + help;
        }
        if (word.startsWith("-")) {
            return "Unknown option. option=" + word
                    + NearestName.hint(
                            word, command.getCommandSpec().optionsMap().keySet()) + help;
        }
        if (!word.isEmpty() && !command.getSubcommands().isEmpty()) {
            List<String> known = visibleSubcommands(command).stream()
                    .map(CommandLine::getCommandName)
                    .toList();
            return "Unknown command. command=" + word + commandHint(word, known) + help;
        }
        return String.valueOf(failure.getMessage()).replace('\n', ' ') + help;
    }

    /** A synonym goes before a name that is only spelled alike: {@code lock} does not mean {@code unlock}. */
    private static String commandHint(String word, List<String> known) {
        return known.stream()
                .filter(name -> SYNONYMS.getOrDefault(name, List.of()).contains(word.toLowerCase(Locale.ROOT)))
                .findFirst()
                .map(name -> " nearest=" + name)
                .orElseGet(() -> NearestName.hint(word, known));
    }

    private static boolean isOptionOfASubcommand(CommandLine command, String option) {
        return visibleSubcommands(command).stream()
                .anyMatch(one -> one.getCommandSpec().optionsMap().containsKey(option));
    }

    /** Returns the subcommands that the help lists. */
    static List<CommandLine> visibleSubcommands(CommandLine command) {
        return command.getSubcommands().values().stream()
                .distinct()
                .filter(one -> !one.getCommandSpec().usageMessage().hidden())
                .toList();
    }

    /** Prints the usage when no command is given. */
    @Override
    public Integer call() {
        commandLine().usage(Terminal.err());
        return ExitCode.USAGE;
    }

    /** The version and the commit from the jar's manifest. */
    static final class Version implements IVersionProvider {
        /** The ordinal number of this release. Unlike a commit, it lets a script tell which release is newer. */
        private static final int RELEASE = 11;

        @Override
        public String[] getVersion() {
            String version = LockerCommand.class.getPackage().getImplementationVersion();
            String commit = Optional.ofNullable(LockerCommand.class.getResource("LockerCommand.class"))
                    .flatMap(LockerJar::containing)
                    .filter(jar -> !jar.commit().isEmpty())
                    .map(jar -> " commit " + jar.commit())
                    .orElse("");
            // Scripts read the second and the last word of this one line.
            return new String[] {
                "locker " + (version == null ? "development" : version) + " (Java " + Runtime.version()
                        + ", Locker version " + RELEASE + ")" + commit
            };
        }
    }
}
