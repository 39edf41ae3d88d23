package io.locker.remote.shaded;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.server.LockerServer;
import io.locker.server.NodeAddress;
import io.locker.server.SecurityConfig;
import io.locker.server.ServerConfig;
import io.locker.server.engine.ServerLimits;
import io.locker.server.http.HttpLimits;
import io.locker.server.http.UiSettings;
import io.locker.testkit.Await;
import io.locker.testkit.ChildJvm;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the shaded jar with programs that have other versions of the same libraries. */
@Timeout(180)
@Tag("ci")
@Tag("each-java")
final class ShadedJarTest {
    private static final Path TARGET = Path.of(System.getProperty("locker.target"));

    @TempDir
    private Path root;

    private static List<Path> jars(Path directory) {
        try (Stream<Path> found = Files.list(directory)) {
            return found.filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Path shaded() {
        return jars(TARGET).stream()
                .filter(file -> String.valueOf(file.getFileName()).startsWith("locker-remote-shaded-"))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the entries of this test's class path that contain one of the given strings. */
    private static List<String> parts(String... fragments) {
        return Stream.of(System.getProperty("java.class.path").split(":", -1))
                .filter(part -> Stream.of(fragments).anyMatch(part::contains))
                .toList();
    }

    /** Returns a class path on which the old library versions come first. */
    private static String classPath(List<String> entries) {
        return Stream.concat(jars(TARGET.resolve("old")).stream().map(Path::toString), entries.stream())
                .collect(Collectors.joining(":"));
    }

    private String run(List<String> entries) throws IOException {
        NodeAddress self =
                new NodeAddress("127.0.0.1", TestServers.freePort(), TestServers.freePort(), TestServers.freePort());
        try (LockerServer server = startUnprotected(alone(root, self))) {
            Await.until("the node serves", () -> server.status().serves());
            return TestProcess.command(
                            ChildJvm.java(),
                            "-XX:TieredStopAtLevel=1",
                            "-XX:+UseSerialGC",
                            "-cp",
                            classPath(entries),
                            AcquireOnceProgram.class.getName(),
                            "locker://" + self.grpc())
                    .run()
                    .output();
        }
    }

    @Test
    void aProgramWithOldLibraryVersionsTakesALock() throws IOException {
        List<String> entries = Stream.concat(
                        Stream.of(shaded().toString()), parts("test-classes", "locker-core", "/core/").stream())
                .toList();

        assertThat(run(entries)).containsPattern("(?m)^token [0-9]+\\n\\z"); // newer Java versions print warnings first
    }

    @Test
    void withoutRelocationTheSameProgramFails() throws IOException {
        assertThat(run(List.of(System.getProperty("java.class.path")))).contains("java.lang.NoSuch");
    }

    @Test
    void allClassesAndServicesAreRelocated() throws IOException {
        try (JarFile jar = new JarFile(shaded().toFile())) {
            assertThat(jar.stream().map(entry -> entry.getName()).filter(name -> name.endsWith(".class")))
                    .isNotEmpty()
                    .allMatch(name -> name.startsWith("io/locker/remote/"));
            assertThat(jar.stream().map(entry -> entry.getName()).filter(name -> name.startsWith("META-INF/services/")))
                    .filteredOn(name -> !name.endsWith("/"))
                    .contains("META-INF/services/io.locker.spi.BackendProvider")
                    .allMatch(name -> name.contains("/io.locker."));
            assertThat(jar.stream().map(entry -> entry.getName()))
                    .contains("META-INF/THIRD-PARTY.txt", "META-INF/NOTICE.txt", "locker/v1/locker.proto");
        }
        String pom = Files.readString(TARGET.resolve("dependency-reduced-pom.xml"));
        assertThat(pom.substring(pom.indexOf("</build>")).split("</dependency>"))
                .filteredOn(part -> part.contains("<scope>compile</scope>"))
                .singleElement()
                .asString()
                .contains("<artifactId>locker-core</artifactId>");
    }

    private static ServerConfig alone(Path data, NodeAddress self) {
        ServerConfig.Cluster cluster = new ServerConfig.Cluster(List.of(self), true, Duration.ofMillis(500), "");
        return new ServerConfig(data, self, self.host(), cluster, ServerLimits.defaults());
    }

    private static LockerServer startUnprotected(ServerConfig config) {
        SecurityConfig.Exposure local = new SecurityConfig.Exposure(false, Set.of(), UiSettings.Mode.OFF, false);
        SecurityConfig none =
                new SecurityConfig(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), local);
        return LockerServer.start(config, none, HttpLimits.defaults());
    }
}
