package io.locker.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.TestProcess;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An address that no shell has read leads where it is meant to, or nowhere. */
@Tag("ci")
final class AddressTest extends CommandTest {
    private final String self = Installation.shared().command().get(0);

    /** In a home of its own, and away from it. */
    private TestProcess at(String address, String... words) throws IOException {
        Files.createDirectories(file("home"));
        Files.createDirectories(file("work"));
        String script = "cd work; export LOCKER_AT=\"$1\" HOME=" + file("home") + " LOCKER_JAVA_OPTIONS=-Duser.home="
                + file("home") + "; shift; exec \"$0\" \"$@\"";
        return start(
                Stream.concat(List.of("sh", "-c", script, self, address).stream(), List.of(words).stream())
                        .toList(),
                Map.of(),
                Redirect.from(new File("/dev/null")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"file:~/locks", "file:$HOME/locks", "'file:${HOME}/locks'", "file:~/locks \r"})
    void theHomeDirectoryIsExpanded(String address) throws IOException {
        TestProcess run = at(address, "run", "a", "--", "true");

        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(file("home/locks/locker.db")).exists();
        assertThat(file("work")).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "file:$DIR/locks", "file:/srv/locks # fast disk"})
    void anImplausibleAddressIsRefused(String address) throws IOException {
        TestProcess run = at(address, "run", "a", "--", "true");

        assertThat(run.exitCode()).isEqualTo(78);
        assertThat(run.err().lines()).hasSize(1);
        assertThat(file("work")).isEmptyDirectory();
    }
}
