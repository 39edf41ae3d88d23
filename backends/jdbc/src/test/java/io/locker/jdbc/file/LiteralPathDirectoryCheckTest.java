package io.locker.jdbc.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that locks in a directory named after the literal address are not silently ignored. */
final class LiteralPathDirectoryCheckTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {" ", "\r", " \r", "\u00a0"})
    void anAddressIsRefusedIfItsUnexpandedPathContainsLocks(String end) throws IOException {
        Path literal = Files.createDirectory(directory.resolve("locks" + end));
        Files.createFile(literal.resolve("locker.db"));

        assertThatThrownBy(() -> Locker.open("file:" + directory + "/locks" + end))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("A directory named after the unexpanded address contains locks")
                .hasMessageContaining("leadsTo=" + directory.resolve("locks"));
        assertThat(directory.resolve("locks")).doesNotExist();
    }

    @Test
    void theDirectoryCanBeOpenedByItsEncodedNameOrMoved() throws IOException {
        Path literal = directory.resolve("locks ");
        Locker.open("file:" + directory + "/locks%20").close();
        assertThat(literal.resolve("locker.db")).exists();

        Files.move(literal, directory.resolve("locks"));

        Locker.open("file:" + directory + "/locks ").close();
    }
}
