package io.locker.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Help;

/** The two ways to ask for the usage of a command. */
final class HelpTest {
    @ParameterizedTest
    @ValueSource(strings = {"run", "ls", "show", "wait", "unlock", "watch", "demo", "completion"})
    void theHelpCommandAndTheHelpOptionPrintTheSameUsage(String command) {
        assertThat(output("help", command)).contains("Usage: locker " + command).isEqualTo(output(command, "--help"));
    }

    @Test
    void everyCommandHasHelpWithExamplesThatParse() {
        for (CommandLine command : LockerCommand.visibleSubcommands(LockerCommand.commandLine())) {
            String name = command.getCommandSpec().qualifiedName();
            List<String> examples = CommandExamples.of(command.getCommandSpec());

            assertThat(examples).as(name).isNotEmpty();
            assertThat(output(arguments(name + " --help"))).contains("Example").contains(examples);
            examples.forEach(example -> LockerCommand.commandLine().parseArgs(arguments(example)));
        }
    }

    /** Returns the arguments of the first command in a line of the shell. */
    private static String[] arguments(String line) {
        return line.replaceFirst("^locker ", "").replaceFirst(" [|>] .*", "").split(" ", -1);
    }

    private static String output(String... words) {
        StringWriter out = new StringWriter();
        assertThat(LockerCommand.commandLine()
                        .setColorScheme(Help.defaultColorScheme(Help.Ansi.OFF))
                        .setOut(new PrintWriter(out))
                        .execute(words))
                .isZero();
        return out.toString();
    }
}
