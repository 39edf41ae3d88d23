package io.locker.quarkus;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.guards.jdbc.JdbcGuard;
import io.locker.jdbc.file.FileBackendProvider;
import io.locker.testkit.ChildJvm;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.progress.RollingJobContract;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.quarkus.scheduler.Scheduled;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Restarts and outages of a real Quarkus application, which Maven builds from the classes under test. */
class RollingJobTest extends RollingJobContract {

    @TempDir
    private Path folder;

    @BeforeEach
    void buildApplication() throws Exception {
        install("core", Locker.class);
        install("guards", JdbcGuard.class);
        install("jdbc", FileBackendProvider.class);
        install("quarkus", LockedJob.class);
        Path tests = locationOf(RollingInstance.class);
        Files.copy(tests.resolve("rolling/application.xml"), folder.resolve("pom.xml"));
        Files.copy(
                tests.resolve("io/locker/quarkus/RollingInstance.class"),
                Files.createDirectories(folder.resolve("target/classes/io/locker/quarkus"))
                        .resolve("RollingInstance.class"));
        TestProcess.command(
                        Path.of("../../mvnw").toAbsolutePath().toString(),
                        "-B",
                        "-q",
                        "-Dmaven.repo.local=" + folder.resolve("repository"),
                        "-Dmaven.repo.local.tail=" + Path.of(System.getProperty("user.home"), ".m2", "repository"),
                        "-Dquarkus.version=" + Scheduled.class.getPackage().getImplementationVersion(),
                        "-Dquarkus.analytics.disabled=true",
                        "package")
                .directory(folder)
                .environment("MAVEN_OPTS", "-XX:TieredStopAtLevel=1")
                .run(Duration.ofMinutes(9))
                .requireSuccess();
    }

    private static Path locationOf(Class<?> type) throws Exception {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }

    private void install(String artifact, Class<?> member) throws Exception {
        Path place = Files.createDirectories(folder.resolve("repository/example/" + artifact + "/1"));
        Files.writeString(
                place.resolve(artifact + "-1.pom"),
                "<project><modelVersion>4.0.0</modelVersion><groupId>example</groupId><artifactId>" + artifact
                        + "</artifactId><version>1</version></project>");
        Path classes = locationOf(member);
        Path jar = place.resolve(artifact + "-1.jar");
        if (Files.isDirectory(classes)) {
            ToolProvider tool = ToolProvider.findFirst("jar").orElseThrow();
            assertThat(tool.run(System.out, System.err, "cf", jar.toString(), "-C", classes.toString(), "."))
                    .isZero();
        } else {
            Files.copy(classes, jar);
        }
    }

    @Override
    protected ServerLaunchConfig server() {
        return PostgresLaunchConfig.PLAIN;
    }

    @Override
    protected TestProcess.Builder instance(String at) {
        return TestProcess.command(ChildJvm.command(
                "-Dlocker.at=" + at,
                "-jar",
                folder.resolve("target/quarkus-app/quarkus-run.jar").toString()));
    }
}
