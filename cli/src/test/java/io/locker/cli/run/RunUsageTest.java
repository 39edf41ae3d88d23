package io.locker.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.locker.cli.support.CommandException;
import io.locker.cli.support.ExitCode;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Command lines that {@code locker run} refuses. {@code ExitCodeTest} shows how a process reports a refusal. */
final class RunUsageTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            a                                  | The lock name must be followed by -- and a command.
            a --                               | The lock name must be followed by -- and a command.
            a true                             | The command must be separated from the name by --.
            --nonsense a -- true               | Unknown option.
            --wait                             | This option requires a value.
            a -w                               | This option requires a value.
            -nq a -- true                      | Unknown option; a long one has two dashes.
            a -c true                          | Unknown option; write -- sh -c
            -x --shared a -- true              | These options are mutually exclusive.
            -x --permits 1/2 a -- true         | These options are mutually exclusive.
            --wait 1m30 a -- true              | A duration must be a number of seconds
            --wait -5s a -- true               | A duration must not be negative.
            --wait PT-5S a -- true             | A duration must not be negative.
            --wait 9999999999d a -- true       | A duration must not exceed 3650 days.
            --ttl 0s a -- true                 | This duration must be at least 1ms.
            --ttl 99ms a -- true               | --ttl must be at least 100ms.
            --once-per 0s a -- true            | This duration must be at least 1ms.
            --permits 2 a -- true              | --permits must be N/M
            --permits 3/2 a -- true            | --permits must be N/M
            --permits 0/2 a -- true            | --permits must be N/M
            --quiet --quiet a -- true          | An option must not be repeated.
            --history --no-history a -- true   | These options are mutually exclusive.
            --purpose=\u0007 a -- true              | --purpose must have at most 200 characters
            -- git -- file                     | locker run requires a lock name.
            --no-wait --wait 1s a -- true      | These options are mutually exclusive.
            --conflict-exit-code 256 a -- true | An exit code must be a number from 0 to 255.
            """)
    void aBadCommandLineGetsOneSentence(String words, String sentence) {
        assertThatExceptionOfType(CommandException.class)
                .isThrownBy(() -> RunParser.parse(List.of(words.split(" ", -1))))
                .satisfies(refusal -> {
                    assertThat(refusal.exitCode()).isEqualTo(ExitCode.USAGE);
                    assertThat(refusal.getMessage()).startsWith(sentence).hasLineCount(1);
                });
    }
}
