package io.locker.server.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.internal.credentials.PasswordFile;
import io.locker.internal.text.UserFile;
import io.locker.testkit.TestProcess;
import java.io.IOException;
import java.io.StringReader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A JVM with a small heap reads ever larger files, until it refuses them. */
class LargeFilesTest {

    @Test
    @Tag("ci")
    void aFileIsRefusedBeforeItExhaustsTheHeap(@TempDir Path folder) {
        String output = TestProcess.java(
                        List.of("-Xmx64m"),
                        Program.class,
                        folder.resolve("file").toString())
                .run()
                .requireSuccess();

        assertThat(output.lines().filter(line -> line.startsWith("refused")))
                .hasSameSizeAs(Program.PARTS)
                .allMatch(line -> line.contains("-Xmx"));
    }

    static final class Program {
        /** What each file repeats after its first line; N is a running number. */
        static final List<String> PARTS =
                List.of("\n", "\n#", " uN", "\ngroup gN uN", "\nallow uN acquire nN", "\r\n#\u2713" + "x".repeat(999));

        private Program() {}

        public static void main(String[] arguments) throws IOException {
            Path file = Path.of(arguments[0]);
            for (String part : PARTS) {
                try {
                    for (int count = 1_000; count < Integer.MAX_VALUE / 2; count *= 2) {
                        write(file, part, count);
                        PasswordFile.read(file);
                        AccessRules.parse(UserFile.text(file));
                        new Properties().load(new StringReader(UserFile.text(file)));
                    }
                } catch (IOException e) {
                    System.out.println("refused " + Files.size(file) + " bytes: " + e.getMessage());
                }
            }
        }

        private static void write(Path file, String part, int count) throws IOException {
            try (Writer out = Files.newBufferedWriter(file)) {
                out.write("allow @all acquire *\ngroup all ann");
                for (int number = 0; number < count; number++) {
                    out.write(part.replace("N", Integer.toString(number)));
                }
            }
        }
    }
}
