package io.locker.cli.commands;

import io.locker.cli.support.ExitCode;
import io.locker.cli.support.Terminal;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Prints the commands and their options in roff, for the manual page in the packages. */
@Command(name = "manual-page", hidden = true)
final class ManualPageCommand implements Callable<Integer> {
    @Override
    public Integer call() {
        printSubcommands(LockerCommand.commandLine());
        return ExitCode.OK;
    }

    private static void printSubcommands(CommandLine parent) {
        for (CommandLine command : LockerCommand.visibleSubcommands(parent)) {
            CommandSpec spec = command.getCommandSpec();
            print(".SS", spec.qualifiedName());
            print(
                    ".B",
                    command.setColorScheme(Help.defaultColorScheme(Help.Ansi.OFF))
                            .getHelp()
                            .synopsis(0));
            print(".PP", spec.usageMessage().description());
            spec.positionalParameters()
                    .forEach(parameter ->
                            printItem(parameter.paramLabel(), parameter.hidden(), parameter.description()));
            for (OptionSpec option : spec.options()) {
                if (!option.usageHelp()) {
                    printItem(
                            option.longestName() + (option.arity().max() == 0 ? "" : " " + option.paramLabel()),
                            option.hidden(),
                            option.description());
                }
            }
            CommandExamples.of(spec).forEach(example -> print(".PP", "Example:", example));
            printSubcommands(command);
        }
    }

    /** Takes no {@code ArgSpec}, because the JVM would then load picocli for every command, to verify this class. */
    private static void printItem(String label, boolean hidden, String[] description) {
        if (!hidden) {
            print(".TP\n.B", label);
            Terminal.out().println(textLine(description));
        }
    }

    private static void print(String macro, String... text) {
        Terminal.out().println(macro + "\n" + textLine(text));
    }

    /** The zero-width character keeps roff from taking a dot at the beginning for a macro. */
    private static String textLine(String... parts) {
        String text = String.join(" ", parts).replace("%n", " ").strip().replaceAll("\\s+", " ");
        return "\\&" + text.replace("\\", "\\e").replace("-", "\\-");
    }
}
