package io.locker.houserules;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code .ci/check} on this project's list of modules, with shell scripts in place of Maven and all tools. */
@EnabledOnOs(OS.LINUX)
@Tag("ci")
final class CheckScriptTest {
    private static final String TOOLS =
            "bin/shellcheck bin/actionlint bin/npm bin/redis-server bin/initdb bin/localedef"
                    + " .ci/provision .ci/web .ci/python tests/compatibility/released-programs"
                    + " tests/compatibility/released-clients examples/applications/check"
                    + " locker deploy/release deploy/install deploy/stage-jars site/build";
    private static final String CLI_FAILS = "case $* in *'-pl cli '*) echo '[ERROR] Tests run: 2, Failures: 1' ;; esac";

    @TempDir
    Path root;

    @BeforeEach
    void createCheckout() throws IOException {
        Programs.need("flock", "flock");
        script(".ci/check", Files.readString(Path.of("../../.ci/check")));
        script(".ci/queue", Files.readString(Path.of("../../.ci/queue")));
        script("tests/linkage/check", "true");
        script(".ci/watchdog", "shift; exec \"$@\"");
        script("mvnw", "echo \"$*\" >>\"$CALLS\"; eval \"$MAVEN\"");
        for (String tool : TOOLS.split(" ", -1)) {
            script(tool, "true");
        }
        Files.writeString(root.resolve(".ci/jvm.config"), "-XX:Tuning");
        Files.copy(Path.of("../../pom.xml"), root.resolve("pom.xml"));
        for (String module : List.of("core", "cli", "ui")) {
            Files.createDirectories(root.resolve(module + "/src/test/java"));
        }
    }

    private void script(String name, String text) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        Files.setPosixFilePermissions(
                Files.writeString(root.resolve(name), text.startsWith("#!") ? text : "#!/bin/sh\n" + text),
                PosixFilePermissions.fromString("rwx------"));
    }

    private TestProcess.Result check(String arguments, String maven) {
        return TestProcess.command("bash", "-c", "PATH=$PWD/bin:$PATH .ci/check " + arguments)
                .directory(root)
                .environment("CALLS", root.resolve("calls").toString())
                .environment("HOME", root.toString())
                .environment("MAVEN_OPTS", "")
                .environment("MAVEN", maven)
                .run();
    }

    private String calls() throws IOException {
        return Files.readString(root.resolve("calls"));
    }

    @Test
    void aWholeRunHasEachListedStepOnce() throws IOException {
        String summary = check("", "").requireSuccess().replaceFirst("(?s).*== Summary.*?\n\n", "");

        assertThat(summary.lines().map(line -> line.split(" ", -1)[0]))
                .contains("lint", "bare", "tests:ui")
                .containsExactlyInAnyOrderElementsOf(
                        check("--list", "").requireSuccess().lines().toList());
        assertThat(calls()).containsOnlyOnce("install -Dfast -Pci").containsOnlyOnce("-pl integrations/kotlin");
        assertThat(root.resolve(".ci/target/check/passed")).exists();
    }

    @Test
    void aFailedTestFailsTheRunButStopsNothing() {
        TestProcess.Result result = check("", CLI_FAILS);

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.output()).containsPattern("tests:cli +FAILED").containsPattern("tests:ui +passed");
        assertThat(root.resolve(".ci/target/check/passed")).doesNotExist();
    }

    @Test
    void aSecondRunOnOneCommitRepeatsOnlyWhatHasFailed() throws IOException {
        script("bin/git", "[ $1 = status ] || echo 4711");
        check("", CLI_FAILS);
        Files.delete(root.resolve("calls"));

        assertThat(check("", "").requireSuccess()).containsPattern("tests:ui +passed +before");
        assertThat(calls()).contains("-pl cli ").doesNotContain("-pl ui ");
        assertThat(root.resolve(".ci/target/check/passed")).hasContent("4711");
    }

    @ParameterizedTest
    @ValueSource(strings = {"[ $1 = status ] || echo 4712", "[ $1 = status ] && echo '?? New.java' || echo 4711"})
    void anotherCommitOrAnUncommittedFileRunsEachStepAgain(String git) throws IOException {
        script("bin/git", "[ $1 = status ] || echo 4711");
        check("", "").requireSuccess();
        script("bin/git", git);

        assertThat(check("", "").requireSuccess()).doesNotContain("before");
    }

    @Test
    void noModuleIsTestedAfterAFailedBuild() throws IOException {
        TestProcess.Result result = check("tests", "exit 1");

        assertThat(result.output()).containsPattern("tests:ui +FAILED").contains("which has failed. step=build");
        assertThat(calls()).hasLineCount(1);
    }

    @Test
    void theBareStepRunsAsANewcomerWould() {
        String probe = "echo \"uid=$(id -u) maven=$MAVEN_OPTS java=$JAVA_TOOL_OPTIONS\"";

        assertThat(check("build", probe).requireSuccess()).contains("-XX:Tuning");
        assertThat(check("bare", probe).requireSuccess())
                .containsPattern("uid=[1-9].* java=-XX:\\+Use")
                .doesNotContain("-XX:Tuning");
    }

    @Test
    void aRunThatLeavesOutAStepDoesNotCountForARelease() {
        assertThat(check("--except tests:cli", CLI_FAILS).requireSuccess())
                .contains("tests:ui")
                .doesNotContain("tests:cli");
        assertThat(root.resolve(".ci/target/check/passed")).doesNotExist();
    }
}
