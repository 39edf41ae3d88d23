package io.locker.houserules;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.memory.MemoryBackendProvider;
import io.locker.spi.Backend;
import io.locker.spi.BackendProvider;
import io.locker.testkit.TestProcess;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A program with the core, and with jars from other commits. */
@Tag("ci")
class MixedVersionsTest {
    @TempDir
    private Path directory;

    /** Stands for a class that only another version of the core has. No jar of the program contains it. */
    static final class Gone {
        private Gone() {}

        static Backend open(BackendProvider.OpenRequest request) {
            return new MemoryBackendProvider().open(request);
        }
    }

    /** A backend that needs the missing class, and the program. */
    public static final class Old implements BackendProvider {
        @Override
        public Set<String> schemes() {
            return Set.of("old", "threaded");
        }

        @Override
        public Backend open(OpenRequest request) {
            return request.uri().scheme().equals("old")
                    ? Gone.open(request)
                    : CompletableFuture.supplyAsync(() -> Gone.open(request)).join();
        }

        public static void main(String[] address) throws InterruptedException {
            try (Locker locker = Locker.open(address[0])) {
                locker.lock("a").acquire().close();
            }
        }
    }

    @Test
    void aMixThatLinksWorksWithOneWarning() throws Exception {
        assertThat(run("memory:", jar("a", "11111111"), jar("b", "")).requireSuccess())
                .containsOnlyOnce("different versions")
                .contains("io.locker.a@1.0+11111111, io.locker.b@1.0]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"old:", "threaded:"})
    void aMixThatDoesNotLinkIsExplained(String address) throws Exception {
        assertThat(run(address, jar("a", "11111111"), jar("b", "22222222")).output())
                .containsPattern(
                        "BackendUnavailableException: Locker's jars have different versions;.*Gone jars=.*22222222");
    }

    @Test
    void aMergedJarGetsNoWarningButAnExplanation() throws Exception {
        assertThat(run("old:", pack("merged", new Manifest())).output())
                .contains("BackendUnavailableException: Locker's jars have different versions, or one is missing;")
                .doesNotContain("may fail together");
    }

    private String jar(String name, String commit) throws IOException {
        Manifest manifest = new Manifest();
        Attributes main = manifest.getMainAttributes();
        main.putValue("Manifest-Version", "1.0");
        main.putValue("Automatic-Module-Name", "io.locker." + name);
        main.putValue("Implementation-Version", "1.0");
        main.putValue("Implementation-Build", commit);
        return pack(name, manifest);
    }

    private String pack(String name, Manifest manifest) throws IOException {
        Path file = directory.resolve(name + ".jar");
        String provider = Old.class.getName().replace('.', '/') + ".class";
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(file), manifest);
                InputStream code = Old.class.getResourceAsStream("/" + provider)) {
            jar.putNextEntry(new JarEntry("io/locker/"));
            jar.putNextEntry(new JarEntry(provider));
            code.transferTo(jar);
            jar.putNextEntry(new JarEntry("META-INF/services/" + BackendProvider.class.getName()));
            jar.write(Old.class.getName().getBytes(StandardCharsets.UTF_8));
        }
        return file.toString();
    }

    private static TestProcess.Result run(String address, String... jars) throws Exception {
        Path core = Path.of(
                Locker.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        String path = core + File.pathSeparator + String.join(File.pathSeparator, jars);
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        return TestProcess.command(java, "-XX:TieredStopAtLevel=1", "-cp", path, Old.class.getName(), address)
                .run();
    }
}
