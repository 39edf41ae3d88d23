package io.locker.cli.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.spi.BackendProvider;
import io.locker.testkit.TestProcess;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.hsqldb.jdbc.JDBCDriver;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The command with a driver or a backend that the user has added, beside a broken jar. */
@Tag("ci")
@Tag("each-java")
final class AddedJarsCommandTest extends CommandTest {
    private Path drivers() {
        return file("my drivers");
    }

    @BeforeEach
    void addABrokenJar() throws IOException {
        Files.writeString(Files.createDirectory(drivers()).resolve("broken.jar"), "<html>Not Found</html>");
    }

    private TestProcess runAt(String address, Map<String, String> environment) {
        List<String> command = new ArrayList<>(Installation.shared().command());
        command.addAll(List.of("run", "--at", address, "a", "--", "echo", "ran"));
        return start(command, environment, Redirect.PIPE);
    }

    private TestProcess runWithDriversAt(String address) {
        return runAt(address, Map.of("LOCKER_DRIVERS", drivers().toString()));
    }

    private static void assertRan(TestProcess run) {
        assertThat(run.exitCode(FILLS_CACHE)).as(run.err()).isZero();
        assertThat(run.out() + run.err()).isEqualTo("ran\n");
    }

    @Test
    void aDriverIsLoadedFromTheDriverDirectoryOnly() throws IOException, URISyntaxException {
        Path jar = Path.of(JDBCDriver.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        for (Path place : List.of(directory, Files.createDirectory(file("drivers")), drivers())) {
            Files.copy(jar, place.resolve("hsqldb.jar"));
        }
        String address = "jdbc:hsqldb:file:" + file("db") + ";user=me;password=hush-hush";

        TestProcess missing = runAt(address, Map.of());
        assertThat(missing.exitCode(FILLS_CACHE)).isEqualTo(78);
        assertThat(missing.err())
                .isEqualTo("locker: No JDBC driver accepts this address; put the driver's jar into the directory."
                        + " vendor=hsqldb dependency=org.hsqldb:hsqldb directory="
                        + Installation.shared().directory().toRealPath().resolve("drivers") + "\n");

        assertRan(runWithDriversAt(address));
    }

    @Test
    void aBackendIsLoadedFromTheDriverDirectory() throws IOException {
        String address = "example:" + file("locks");
        TestProcess missing = runWithDriversAt(address);
        assertThat(missing.exitCode()).isEqualTo(78);
        assertThat(missing.err())
                .contains("directory=" + drivers(), "broken.jar why=not a readable jar")
                .hasLineCount(1);

        String name = ExampleBackendProvider.class.getName();
        String classFile = name.replace('.', '/') + ".class";
        try (ZipOutputStream jar =
                new ZipOutputStream(Files.newOutputStream(drivers().resolve("example.jar")))) {
            jar.putNextEntry(new ZipEntry("META-INF/services/" + BackendProvider.class.getName()));
            jar.write(name.getBytes(UTF_8));
            jar.putNextEntry(new ZipEntry(classFile));
            Files.copy(Path.of("target/test-classes", classFile), jar);
        }
        assertRan(runWithDriversAt(address));
    }

    @Test
    void aBuiltInBackendDoesNotScanTheDriverDirectory() {
        Path log = file("classes");

        assertRan(runAt(
                at(),
                Map.of("LOCKER_DRIVERS", drivers().toString(), "LOCKER_JAVA_OPTIONS", "-Xlog:class+load:file=" + log)));
        assertThat(log).content().contains("support.BackendFinder").doesNotContain("support.AddedJars");
    }
}
