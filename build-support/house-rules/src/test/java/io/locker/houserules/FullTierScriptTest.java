package io.locker.houserules;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code .ci/full} in a repository of one module, in which a shell script stands in for Maven. */
@EnabledOnOs(OS.LINUX)
@Tag("ci")
final class FullTierScriptTest {
    private static final String PASSES = "echo '[INFO] Tests run: 2, Failures: 0, Errors: 0, Skipped: 0'";
    private static final String FAILURE = """
            echo '[ERROR] Tests run: 2, Failures: 1, Errors: 0, Skipped: 0, Time elapsed: 1 s <<< FAILURE! -- in a.B'
            echo '[ERROR] a.B.aLockIsFree -- Time elapsed: 1 s <<< FAILURE!'
            echo 'The lock is held.'
            """;
    private static final String FAILS =
            FAILURE + "echo '[ERROR] Tests run: 2, Failures: 1, Errors: 0, Skipped: 0'; exit 1";
    private static final String PASSES_WHEN_RERUN =
            FAILURE + "echo '[WARNING] Tests run: 2, Failures: 0, Errors: 0, Skipped: 0, Flakes: 1'";
    private static final String ONE_FLAKE = "core +passed +2 +0 +1 ";

    @TempDir
    Path root;

    @BeforeEach
    void createRepository() throws IOException {
        Programs.need("git", "git");
        Files.createDirectory(root.resolve(".ci"));
        Files.writeString(root.resolve("pom.xml"), "<module>core</module>\n");
        script(".ci/full", Files.readString(Path.of("../../.ci/full")));
        script(".ci/queue", Files.readString(Path.of("../../.ci/queue")));
        script(".ci/provision", "");
        script(".ci/jvm.config", "");
        script("mvnw", "case $* in *' test') eval \"$TESTS\" ;; esac");
        bash("git init && git add . && git -c user.name=test -c user.email=test commit -m test")
                .run()
                .requireSuccess();
    }

    private void script(String name, String text) throws IOException {
        Files.setPosixFilePermissions(
                Files.writeString(root.resolve(name), text), PosixFilePermissions.fromString("rwx------"));
    }

    /** Git must see neither the user's settings nor the repository of a hook that runs the tests. */
    private TestProcess.Builder bash(String command) {
        return TestProcess.command("bash", "-c", command)
                .directory(root)
                .environment(variables -> variables.keySet().removeIf(name -> name.startsWith("GIT_")))
                .environment("GIT_CONFIG_GLOBAL", "/dev/null");
    }

    private TestProcess.Result call(String tests) {
        return bash("bash .ci/full core").environment("TESTS", tests).run();
    }

    @Test
    void aModuleThatPassesTwiceHasNoFlake() {
        call(PASSES).requireSuccess();

        assertThat(call(PASSES).requireSuccess())
                .containsPattern("core +passed +2 +0 +0 ")
                .doesNotContain("Flake:");
    }

    @Test
    void aTestThatFailsEveryTimeIsNoFlake() {
        call(FAILS);
        TestProcess.Result second = call(FAILS);

        assertThat(second.exitCode()).isNotZero();
        assertThat(second.output()).containsPattern("core +FAILED +1 +1 +0 ").doesNotContain("Flake:");
    }

    @Test
    void aTestThatPassesInALaterCallIsOneFlakeAndItsLogIsKept() {
        call(FAILS);
        call(FAILS);
        String output = call(PASSES).requireSuccess();

        assertThat(output).containsPattern(ONE_FLAKE).containsOnlyOnce("Flake: a.B.aLockIsFree log=");
        String log = output.substring(output.lastIndexOf("log=") + "log=".length());
        assertThat(Path.of(log.strip())).content().contains("The lock is held.");
    }

    @Test
    void aTestThatMavenRerunsStaysAFlakeInALaterCall() {
        assertThat(call(PASSES_WHEN_RERUN).requireSuccess()).containsPattern(ONE_FLAKE);

        assertThat(call(PASSES).requireSuccess()).containsPattern(ONE_FLAKE).contains("Flake: a.B.aLockIsFree");
    }

    @Test
    void aFailureThatNamesNoTestIsAFlakeOfTheModule() {
        call("printf 'The JVM crashed'; exit 1");

        assertThat(call(PASSES).requireSuccess()).containsPattern(ONE_FLAKE).contains("Flake: core log=");
    }
}
