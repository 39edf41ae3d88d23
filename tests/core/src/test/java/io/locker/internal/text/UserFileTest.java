package io.locker.internal.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.locker.internal.credentials.PasswordFile;
import io.locker.testkit.TestProcess;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Files as editors and shells save them, and paths that name something else. */
final class UserFileTest {
    @TempDir
    Path folder;

    private Path file(String text, Charset charset) throws IOException {
        return Files.writeString(folder.resolve("file"), text, charset);
    }

    @Test
    void aByteOrderMarkIsDroppedAndEveryLineBreakGivesTheSameText() throws IOException {
        for (String lineBreak : List.of("\n", "\r\n", "\r")) {
            Path file = file("\ufeffp\u00e4ss \ud83d\udd12" + lineBreak + "two" + lineBreak, UTF_8);

            assertThat(UserFile.text(file)).isEqualTo("p\u00e4ss \ud83d\udd12\ntwo\n");
            assertThat(PasswordFile.read(file).password()).isEqualTo("p\u00e4ss \ud83d\udd12");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "ISO-8859-1, 'not UTF-8 text; save it as UTF-8. line=2'",
        "UTF-16, save it as UTF-8. line=1",
        "UTF-16LE, save it as UTF-8. line=1",
        "UTF-32BE, save it as UTF-8. line=1"
    })
    void anotherEncodingIsRefused(Charset charset, String reason) throws IOException {
        Path file = file("secret\np\u00e4ss\n", charset);

        assertThatIOException()
                .isThrownBy(() -> UserFile.text(file))
                .withMessageContaining(reason)
                .withMessageNotContaining("secret");
    }

    @Test
    void aFileThatEndsInsideACharacterIsRefused() throws IOException {
        Path file = file("a\u00c3", ISO_8859_1);

        assertThatIOException().isThrownBy(() -> UserFile.text(file)).withMessageContaining("not UTF-8 text");
    }

    @Test
    void aFileMayHaveExactlyTheMaximumSize() throws IOException {
        Path file = folder.resolve("sparse");
        try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
            sparse.setLength(UserFile.MAX_BYTES);
            assertThat(UserFile.check(file).size()).isEqualTo(UserFile.MAX_BYTES);
            sparse.setLength(UserFile.MAX_BYTES + 1);
        }

        assertThatIOException().isThrownBy(() -> UserFile.bytes(file)).withMessageContaining("the limit is 16 MiB");
    }

    @ParameterizedTest
    @CsvSource({"/, a directory", "/dev/zero, a device", "/dev/urandom, a device", "/no/such, no such file"})
    @EnabledOnOs({OS.LINUX, OS.MAC})
    void aPathThatNamesNoFileIsRefused(Path path, String reason) {
        assertThatIOException().isThrownBy(() -> UserFile.text(path)).withMessageContaining(reason);
    }

    @Test
    @EnabledOnOs({OS.LINUX, OS.MAC})
    void theNullDeviceIsAnEmptyFile() throws IOException {
        assertThat(UserFile.text(Path.of("/dev/null"))).isEmpty();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aPipeKeepsItsContentsAndHasTheSameLimit() throws IOException {
        try (TestProcess holder =
                        TestProcess.command("sleep", "600").input(Redirect.PIPE).start();
                TestProcess endless = TestProcess.command("yes").pipeOutput().start()) {
            holder.type("secret\r\n");
            holder.closeInput();
            Path pipe = Path.of("/proc/" + holder.pid() + "/fd/0");

            assertThat(UserFile.text(pipe)).isEqualTo("secret\n");
            assertThat(UserFile.text(pipe)).isEqualTo("secret\n");
            assertThatIOException()
                    .isThrownBy(() -> UserFile.bytes(Path.of("/proc/" + endless.pid() + "/fd/1")))
                    .withMessageContaining("too large");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "'secret ', trailing space",
        "'secret\t', trailing space",
        "'secret\u00a0', trailing space",
        "' secret', leading space",
        "'\"secret\"', in quotes",
        "'# secret|more', several lines"
    })
    void aSuspiciousPasswordIsKeptAndGetsAHint(String lines, String hint) throws IOException {
        PasswordFile read = PasswordFile.read(file(lines.replace('|', '\n') + "\n", UTF_8));

        assertThat(read.password()).isEqualTo(lines.replace("|more", ""));
        assertThat(read.hint()).contains(hint).doesNotContain("secret");
    }

    @Test
    void anOrdinaryPasswordHasNoHint() throws IOException {
        assertThat(PasswordFile.read(file("two words\r\n\r\n", ISO_8859_1)).hint())
                .isEmpty();
    }
}
