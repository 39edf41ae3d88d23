package io.locker.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Help;

/** The two ways to ask for the usage of a command. */
final class HelpTest {
    @ParameterizedTest
    @ValueSource(strings = {"run", "ls", "show", "wait", "unlock", "watch", "demo", "completion"})
    void bothPrintTheSameUsage(String command) {
        assertThat(output("help", command)).contains("Usage: locker " + command).isEqualTo(output(command, "--help"));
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
