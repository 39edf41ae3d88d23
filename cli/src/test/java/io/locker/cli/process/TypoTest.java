package io.locker.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.cli.support.ExitCode;
import io.locker.testkit.TestProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A mistyped command line gets one line that helps, and that shows no password. */
@Timeout(120)
@Tag("ci")
final class TypoTest {
    @ParameterizedTest
    @CsvSource({
        "run --att=redis://:secret@127.0.0.1:x a -- true, option=--att nearest=--at",
        "run a redis://:secret@127.0.0.1:x -- true, next=redis://***",
        "show a redis://:secret@127.0.0.1:x, redis://***",
        "unlock a --force --reasn=secret, option=--reasn nearest=--reason",
        "sever, command=sever nearest=server",
        "list, command=list nearest=ls",
        "status a, command=status nearest=show",
        "lock a, command=lock nearest=run",
        "Release a, command=Release nearest=unlock",
        "cluster list, command=list help="
    })
    void theMessageSaysWhatWasMeant(String line, String expected) throws Exception {
        List<String> command = new ArrayList<>(Installation.shared().command());
        command.addAll(List.of(line.split(" ")));
        // Without a home the launcher fills no cache for the kind of these addresses.
        TestProcess.Result result = TestProcess.command(command)
                .environment(variables ->
                        variables.keySet().removeAll(Set.of("HOME", "XDG_CACHE_HOME", "JAVA_TOOL_OPTIONS")))
                .run();

        assertThat(result.output()).contains(expected).doesNotContain("secret").hasLineCount(1);
        assertThat(result.exitCode()).isEqualTo(ExitCode.USAGE);
    }
}
