package io.locker.jdbc.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.spi.BackendUri;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How a file address names a directory. */
final class FileAddressTest {
    private static final Path HOME = Path.of(System.getProperty("user.home"));

    @Test
    void anAbsolutePathIsTheDirectory() {
        assertThat(directory("file:/var/lib/app")).isEqualTo(Path.of("/var/lib/app"));
        assertThat(directory("file:///var/lib/app/")).isEqualTo(Path.of("/var/lib/app"));
        assertThat(directory("FILE:/var/lib/../lib/app")).isEqualTo(Path.of("/var/lib/app"));
    }

    @Test
    void aRelativePathStartsAtTheWorkingDirectory() {
        assertThat(directory("file:locks")).isEqualTo(Path.of("locks").toAbsolutePath());
    }

    @Test
    void theHomeDirectoryIsExpandedAsInAShell() {
        assertThat(directory("file:~/locks")).isEqualTo(HOME.resolve("locks"));
        assertThat(directory("file:~")).isEqualTo(HOME);
        assertThat(directory("file:///srv/a~b/c$/~d")).isEqualTo(Path.of("/srv/a~b/c$/~d"));
        Map<String, String> environment = Map.of("HOME", "/home/ann");
        for (String address : List.of("file:$HOME/a%20b", "file:${HOME}/a b\r", "'file:$HOME//a b'")) {
            assertThat(FileAddress.of(BackendUri.parse(address), environment, "/home/ann")
                            .directory())
                    .isEqualTo(Path.of("/home/ann/a b"));
        }
        assertThat(FileAddress.of(BackendUri.parse("file:$HOME/a"), Map.of(), "/home/ann")
                        .directory())
                .isEqualTo(Path.of("/home/ann/a"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "file:~ann/locks",
                "file:/srv/~/locks",
                "file:$HOMES/locks",
                "file:$DIR/locks",
                "file:/srv/${DIR}",
                "file:$HOME/$DIR",
                "file:/srv/$(hostname)",
                "file:/srv/`hostname`"
            })
    void otherShellSyntaxIsRefused(String address) {
        assertRefused(address, "Only a leading ~/ or $HOME/ is expanded");
    }

    @Test
    void literalSpecialCharactersArePercentEncoded() {
        assertThat(directory("file:%7E/%24HOME")).isEqualTo(Path.of("~/$HOME").toAbsolutePath());
    }

    @Test
    void percentSignsEncodeBytes() {
        assertThat(directory("file:/a%20b/100%25/%3F/%E6%BC%A2")).isEqualTo(Path.of("/a b/100%/?/漢"));
        assertThat(directory("file:/a b/漢")).isEqualTo(Path.of("/a b/漢"));
    }

    @Test
    void withoutAPathTheStateDirectoryIsUsed() {
        assertThat(FileAddress.of(BackendUri.parse("file:"), Map.of("HOME", "/elsewhere"), HOME.toString())
                        .directory())
                .isEqualTo(HOME.resolve(".local/state/locker"));
    }

    @Test
    void aRelativeStateDirectoryIsIgnored() {
        assertThat(FileAddress.of(BackendUri.parse("file:"), Map.of("XDG_STATE_HOME", "state"), HOME.toString())
                        .directory())
                .isEqualTo(HOME.resolve(".local/state/locker"));
    }

    @Test
    void aUserUnknownToTheSystemGetsHomeFromTheEnvironment() {
        BackendUri uri = BackendUri.parse("file:");
        assertThat(FileAddress.of(uri, Map.of("HOME", "/home/ann"), "?").directory())
                .isEqualTo(Path.of("/home/ann/.local/state/locker"));
        assertThatThrownBy(() -> FileAddress.of(uri, Map.of(), "?"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("This user has no home directory");
    }

    @Test
    void thePollingIntervalCanBeSet() {
        assertThat(location("file:/x").lookAgain()).isEqualTo(Duration.ofMillis(250));
        assertThat(location("file:/x?lookAgain=40").lookAgain()).isEqualTo(Duration.ofMillis(40));
        assertThat(location("file:/x?lookAgain=40ms").lookAgain()).isEqualTo(Duration.ofMillis(40));
        assertThat(location("file:/x?lookAgain=1.5s").lookAgain()).isEqualTo(Duration.ofMillis(1500));
    }

    @Test
    void anInvalidAddressIsRefused() {
        assertRefused("file://host/path", "must not have a host");
        assertRefused("file:/a%2", "percent sign");
        assertRefused("file:/a%zz", "percent sign");
        assertRefused("file:/a%00b", "not a path");
        assertRefused("file:/x?lookAgain=0", "must be a duration");
        assertRefused("file:/x?lookAgain=-5", "must be a duration");
        assertRefused("file:/x?lookAgain=soon", "must be a duration");
        assertRefused("file:/x?lookagain=5", "does not support");
    }

    private static void assertRefused(String address, String because) {
        assertThatThrownBy(() -> location(address))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(because);
    }

    private static Path directory(String address) {
        return location(address).directory();
    }

    private static FileAddress location(String address) {
        return FileAddress.of(BackendUri.parse(address));
    }
}
