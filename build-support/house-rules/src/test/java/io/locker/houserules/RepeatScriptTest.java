package io.locker.houserules;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code .ci/repeat} in a repository of one module, in which a shell script stands in for Maven. */
@EnabledOnOs(OS.LINUX)
@Tag("ci")
final class RepeatScriptTest {
    @TempDir
    Path root;

    @BeforeEach
    void createRepositoryWithOneChangedTest() throws IOException {
        Programs.need("git", "git");
        Files.copy(
                Path.of("../../.ci/repeat"),
                Files.createDirectory(root.resolve(".ci")).resolve("repeat"));
        Files.copy(Path.of("../../.ci/queue"), root.resolve(".ci/queue"));
        Files.writeString(root.resolve("pom.xml"), "<module>core</module>\n");
        Files.writeString(root.resolve("mvnw"), "#!/bin/sh\necho \"$*\" >>calls; eval \"$TESTS\"");
        bash("""
                chmod +x mvnw && mkdir -p core/src/test/java &&
                touch core/src/test/java/{Changed,Named,Other}Test.java &&
                git init && git add . && git -c user.name=test -c user.email=test commit -m test &&
                echo change >core/src/test/java/ChangedTest.java
                """).run().requireSuccess();
    }

    /** The script must not see the user's settings, nor those of a hook or a repetition that runs this test. */
    private TestProcess.Builder bash(String command) {
        return TestProcess.command("bash", "-c", command)
                .directory(root)
                .environment(variables -> variables.keySet().removeIf(name -> name.matches("GIT_.*|ROUNDS|SEED")))
                .environment("GIT_CONFIG_GLOBAL", "/dev/null");
    }

    @Test
    void changedAndNamedClassesRunTwentyTimesWithNewSeeds() throws IOException {
        bash("SEED=100 TESTS= bash .ci/repeat HEAD NamedTest").run().requireSuccess();

        assertThat(Files.readAllLines(root.resolve("calls")))
                .filteredOn(call -> call.contains("-Dtest=ChangedTest,NamedTest "))
                .hasSize(20)
                .last()
                .asString()
                .contains("random.seed=119 ");
    }

    @Test
    void aTestThatFailsInOneRoundIsNamed() {
        String tests = "case $* in *seed=7*) echo '[ERROR] ChangedTest.waits -- 1 s <<< FAILURE!'; exit 1 ;; esac";

        TestProcess.Result result = bash("SEED=6 ROUNDS=3 bash .ci/repeat HEAD")
                .environment("TESTS", tests)
                .run();

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.output()).containsPattern("1 ChangedTest.waits");
    }

    @Test
    void anUnknownClassIsRefusedBeforeAnyBuild() {
        assertThat(bash("bash .ci/repeat HEAD TypoTest").run().exitCode()).isEqualTo(64);
        assertThat(root.resolve("calls")).doesNotExist();
    }
}
