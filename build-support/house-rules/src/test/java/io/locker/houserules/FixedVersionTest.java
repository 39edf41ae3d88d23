package io.locker.houserules;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.TestProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code deploy/install} gives the library a number that a project can depend on. */
class FixedVersionTest {
    private static final Path ROOT = Repository.here().root();

    @ParameterizedTest
    @ValueSource(strings = {"", "1.0-SNAPSHOT", "'1|x'", "--to a::file:b", "1.0 --to", "1.0 --to https://host"})
    void aWrongArgumentIsRefusedBeforeTheBuild(String arguments) {
        TestProcess.Result result = run(ROOT, "deploy/install " + arguments);

        assertThat(result.exitCode()).isEqualTo(64);
        assertThat(result.output()).contains("must be like", "usage:");
    }

    @Test
    @Tag("slow")
    @Timeout(900)
    void aProjectWithTheBomAndAnEmptyRepositoryBuildsAgainstTheNumber(@TempDir Path work) throws IOException {
        TestProcess.Result result = run(work, """
                "$ROOT/deploy/install" 7.8.9 --to "team::file://$PWD/deployed"
                cp -R "$ROOT/deploy/consumer" project
                MAVEN_OPTS= "$ROOT/mvnw" -q -B -f project/pom.xml "-Dmaven.repo.local=$PWD/empty" \\
                    -Dlocker.version=7.8.9 "-Dlocker.repository=file://$PWD/deployed" compile
                "$JAVA_HOME/bin/java" -cp "project/target/classes:$(<project/target/libraries)" \\
                    consumer.TakeLock "file:$PWD/locks"
                """);

        assertThat(result.exitCode()).as(result.output()).isZero();
        try (Stream<Path> files = Files.walk(work.resolve("deployed"))) {
            assertThat(files.filter(file -> file.toString().endsWith(".pom")))
                    .anyMatch(pom -> pom.endsWith("locker-spring-boot-starter-7.8.9.pom"))
                    .allSatisfy(pom -> assertThat(pom).content().doesNotContain("SNAPSHOT"));
        }
    }

    private static TestProcess.Result run(Path directory, String script) {
        return new Shell(directory, Map.of("ROOT", ROOT.toString(), "JAVA_HOME", System.getProperty("java.home")))
                .run(Duration.ofMinutes(14), List.of("bash", "-euo", "pipefail", "-c", script));
    }
}
