package io.locker.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.locker.cli.support.CommandException;
import io.locker.cli.support.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ExecutablesTest {
    @TempDir
    Path directory;

    private Executables executables = new Executables("");

    @BeforeEach
    void makePrograms() throws IOException {
        Path program = Files.writeString(directory.resolve("program"), "#!/bin/sh\n# --some-option\n");
        assertThat(program.toFile().setExecutable(true)).isTrue();
        Files.writeString(directory.resolve("text"), "no program");
        Files.createDirectory(directory.resolve("folder"));
        executables = new Executables("/no/such/directory:" + directory);
    }

    @Nested
    class ACommand {

        @Test
        void isFoundOnThePath() {
            assertThatCode(() -> executables.check("program")).doesNotThrowAnyException();
        }

        @Test
        void isFoundByItsPath() {
            assertThatCode(() -> executables.check(directory + "/program")).doesNotThrowAnyException();
        }

        @Test
        void mustExist() {
            assertRefused("nothing", ExitCode.NOT_FOUND);
            assertRefused("", ExitCode.NOT_FOUND);
            assertRefused("/no/such/file", ExitCode.NOT_FOUND);
        }

        @ParameterizedTest
        @ValueSource(strings = {"a && b", "cd", "/bin/echo hello", "A=1", "a|b", "source", "."})
        void thatNeedsAShellGetsAHint(String command) {
            assertThatExceptionOfType(CommandException.class)
                    .isThrownBy(() -> executables.check(command))
                    .withMessageContaining("sh -c");
        }

        @Test
        void mustBeAProgram() {
            assertRefused("text", ExitCode.CANNOT_EXECUTE);
            assertRefused("folder", ExitCode.CANNOT_EXECUTE);
        }

        private void assertRefused(String command, int code) {
            assertThatExceptionOfType(CommandException.class)
                    .isThrownBy(() -> executables.check(command))
                    .satisfies(refusal -> assertThat(refusal.exitCode()).isEqualTo(code));
        }
    }

    @Nested
    class AnOption {

        @Test
        void isSupportedIfTheProgramMentionsIt() {
            assertThat(executables.knows("program", "some-option")).isTrue();
            assertThat(executables.knows("program", "other-option")).isFalse();
            assertThat(executables.knows("text", "program")).isFalse();
            assertThat(executables.knows("nothing", "some-option")).isFalse();
        }
    }
}
