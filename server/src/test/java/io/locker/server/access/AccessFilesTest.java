package io.locker.server.access;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AccessFilesTest {
    @ParameterizedTest
    @CsvSource({"rules, nonsense", "tokens, nonsense", "rules, # café", "tokens, # café"})
    void theErrorNamesTheFileThatCannotBeDecodedOrParsed(String name, String text, @TempDir Path folder)
            throws IOException {
        AccessFiles files = new AccessFiles(
                Files.createFile(folder.resolve("rules")), Optional.of(Files.createFile(folder.resolve("tokens"))));
        Path wrong = Files.writeString(folder.resolve(name), text, StandardCharsets.ISO_8859_1);

        assertThatThrownBy(() -> AccessControl.checkFiles(files)).hasMessageEndingWith(" file=" + wrong);
    }
}
