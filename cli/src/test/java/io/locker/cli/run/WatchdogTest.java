package io.locker.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.locker.cli.run.RunOptions.DieWithParent;
import io.locker.cli.support.CommandException;
import io.locker.cli.support.ExitCode;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class WatchdogTest {
    @Test
    void aSystemWithoutItsProgramsIsRefusedOnlyOnRequest(@TempDir Path empty) {
        Executables none = new Executables(empty.toString());

        assertThatNoException().isThrownBy(() -> Watchdog.requireIfDemanded(DieWithParent.IF_POSSIBLE, none));
        assertThatExceptionOfType(CommandException.class)
                .isThrownBy(() -> Watchdog.requireIfDemanded(DieWithParent.ALWAYS, none))
                .withMessageStartingWith("--die-with-parent needs")
                .satisfies(refusal -> assertThat(refusal.exitCode()).isEqualTo(ExitCode.CONFIGURATION));
    }
}
