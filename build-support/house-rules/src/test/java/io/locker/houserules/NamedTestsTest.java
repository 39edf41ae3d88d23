package io.locker.houserules;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.TestProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Names tests in a module that has the real parent POM, and whose only test is nested and belongs to the full tier. */
@Tag("ci")
final class NamedTestsTest {
    private static final Path ROOT = Repository.here().root();
    private static final Path MODULE = ROOT.resolve("build-support/house-rules/target/named");
    private static final String ONE_HAS_RUN = "Tests run: 1, Failures: 0, Errors: 0, Skipped: 0";

    @BeforeAll
    static void createModule() throws IOException {
        Files.writeString(
                Files.createDirectories(MODULE.resolve("src/test/java")).resolve("TaggedTest.java"), """
                class TaggedTest {
                    @org.junit.jupiter.api.Nested
                    class Part {
                        @org.junit.jupiter.api.Tag("slow")
                        @org.junit.jupiter.api.Test
                        void works() {}
                    }
                }

                class HeirTest extends TaggedTest {}
                """);
        Files.writeString(MODULE.resolve("pom.xml"), """
                <project xmlns="http://maven.apache.org/POM/4.0.0">
                  <modelVersion>4.0.0</modelVersion>
                  <parent>
                    <groupId>io.locker</groupId>
                    <artifactId>locker-parent</artifactId>
                    <version>%s</version>
                    <relativePath>../../../../pom.xml</relativePath>
                  </parent>
                  <artifactId>named</artifactId>
                  <dependencies>
                    <dependency>
                      <groupId>org.junit.jupiter</groupId>
                      <artifactId>junit-jupiter</artifactId>
                    </dependency>
                  </dependencies>
                </project>
                """.formatted(System.getProperty("locker.version")));
    }

    private static TestProcess.Result maven(String names) {
        String wrapper = ROOT.resolve("mvnw").toString();
        return new Shell(MODULE, Map.of("JAVA_HOME", System.getProperty("java.home")))
                .run(Duration.ofMinutes(4), List.of(wrapper, "-B", "-Dfast", "test", "-Dtest=" + names));
    }

    @Test
    void aTaggedTestRunsAndEachNameWithoutATestFails() {
        TestProcess.Result result = maven("NoSuchTest,TaggedTest#works+noSuchMethod");

        assertThat(result.output()).contains(ONE_HAS_RUN, "names=[NoSuchTest, TaggedTest#noSuchMethod]");
        assertThat(result.exitCode()).isNotZero();
    }

    @Test
    @Tag("slow")
    void aNameThatMatchesPasses() {
        assertThat(maven("TaggedTest").requireSuccess()).contains(ONE_HAS_RUN);
    }

    @Test
    @Tag("slow")
    void aPatternMatchesAndAnExclusionNeedNot() {
        assertThat(maven("Tagged*#wor*, !NoSuchTest").requireSuccess()).contains(ONE_HAS_RUN);
    }

    @Test
    @Tag("slow")
    void aClassThatOnlyInheritsNestedTestsMatches() {
        assertThat(maven("HeirTest").requireSuccess()).contains(ONE_HAS_RUN);
    }
}
