package io.locker.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.TestProcess;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands that take no lock create nothing at a path that the user gave. */
@Tag("ci")
final class MissingStoreTest extends CommandTest {

    @ParameterizedTest
    @ValueSource(strings = {"ls", "ls --json", "show a", "show --json a", "wait a"})
    void anInspectionShowsAnEmptyStoreAndCreatesNone(String line) {
        TestProcess missing = locker(line.split(" ", -1));

        assertThat(missing.exitCode()).isZero();
        assertThat(file("locks")).doesNotExist();
        assertThat(missing.err())
                .isEqualTo("locker: No lock store exists at this path; check the address. place=" + at() + "\n");

        assertThat(run("other", "--", "true").exitCode()).isZero();
        TestProcess empty = locker(line.split(" ", -1));

        assertThat(empty.exitCode()).isZero();
        assertThat(empty.err()).isEmpty();
        assertThat(missing.out()).isEqualTo(empty.out());
    }

    @Test
    void thereIsNothingToUnlockWithoutAStore() {
        TestProcess unlock = locker("unlock", "--force", "--reason", "stuck", "a");

        assertThat(unlock.exitCode()).isZero();
        assertThat(unlock.err()).contains("No lock store");
        assertThat(file("locks")).doesNotExist();
    }

    @Test
    void watchWaitsForTheStoreAndCreatesNone() {
        TestProcess watch = locker("watch", "--every", "50ms");
        watch.awaitErr("No lock store");
        assertThat(file("locks")).doesNotExist();

        hold("a");

        watch.awaitOut("a  held by");
    }

    @Test
    void aDirectoryWithoutAStoreStaysEmpty() throws IOException {
        TestProcess list = locker("ls", "--at", "file:" + Files.createDirectory(file("other")));

        assertThat(list.exitCode()).isZero();
        assertThat(file("other")).isEmptyDirectory();
        assertThat(list.err()).contains("No lock store");
    }

    @Test
    void aMissingDefaultStoreIsNotAnError() {
        TestProcess list = start(
                List.of(Installation.shared().command().get(0), "ls"),
                Map.of("LOCKER_AT", "", "XDG_STATE_HOME", "", "JAVA_TOOL_OPTIONS", "-Duser.home=" + file("home")),
                Redirect.PIPE);

        assertThat(list.exitCode()).isZero();
        assertThat(list.err()).isEmpty();
    }
}
