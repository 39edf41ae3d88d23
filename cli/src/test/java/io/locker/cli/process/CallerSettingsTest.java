package io.locker.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.TestProcess;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Settings in the caller's environment that are meant for the command, and not for {@code locker}. */
@Tag("ci")
@Tag("each-java")
final class CallerSettingsTest extends CommandTest {
    private static final Path LAUNCHER = Installation.shared().directory().resolve("locker");

    /** Runs a script in which {@code $0} is the launcher. */
    private TestProcess shell(Map<String, String> environment, String script) {
        TestProcess shell = start(List.of("sh", "-c", script, LAUNCHER.toString()), environment, Redirect.PIPE);
        shell.awaitEnd();
        return shell;
    }

    private void assertCommandGets(String name, String value) {
        TestProcess run = shell(
                Map.of(name, value),
                "\"$0\" run a -- sh -c 'printenv $0; echo $1' " + name + " \"$(printf 'caf\\303\\251')\"");
        assertThat(run.err()).isEmpty();
        assertThat(run.out()).isEqualTo(value + "\ncafé\n");
    }

    @ParameterizedTest
    @CsvSource({
        "JAVA_TOOL_OPTIONS, -XX:+UseG1GC -Xms512m -Dfile.encoding=ISO-8859-1",
        "JDK_JAVA_OPTIONS, -XX:+UseParallelGC -javaagent:missing.jar -XX:+IgnoreUnrecognizedVMOptions -XX:UseSVE=0",
        "_JAVA_OPTIONS, -Xmx2g -XX:+UseG1GC -Djava.util.logging.manager=org.example.Missing"
    })
    void javaOptionsReachTheCommandWithoutStoppingLocker(String name, String value) {
        assertCommandGets(name, value);
    }

    @Test
    void aLocaleThatIsNotInstalledDoesNotStopLocker() {
        TestProcess run = shell(
                Map.of("LC_ALL", "", "LC_CTYPE", "", "LANG", "xx_XX.UTF-8"),
                "\"$0\" run a -- printf '%s' \"$(printf 'caf\\303\\251')\"");

        assertThat(run.out()).as(run.err()).isEqualTo("café");
    }

    @Test
    void lockerDoesNotOpenThePortOfADebuggerOrOfJmx() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertCommandGets(
                    "JAVA_TOOL_OPTIONS",
                    "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:" + taken.getLocalPort()
                            + " -Dcom.sun.management.jmxremote.host=127.0.0.1 -Dcom.sun.management.jmxremote.port="
                            + taken.getLocalPort());
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void propertiesReachLockerButNotItsCommandLine() {
        String options = "-Dpassword=hunter2 '-Duser.home=" + file("a home") + "'";
        TestProcess run = shell(
                Map.of("JAVA_TOOL_OPTIONS", options, "LOCKER_AT", "", "XDG_STATE_HOME", ""),
                "\"$0\" run a -- sh -c 'cat /proc/$PPID/cmdline'");

        assertThat(file("a home/.local/state/locker/locker.db")).as(run.err()).exists();
        assertThat(run.out()).contains("locker-cli.jar").doesNotContain("hunter2");
        assertThat(run.err()).isEmpty();
    }

    @Test
    void lockersOwnOptionsOverrideTheCallersProperties() {
        shell(
                Map.of(
                        "JAVA_TOOL_OPTIONS", "-Duser.home=callers",
                        "LOCKER_AT", "",
                        "XDG_STATE_HOME", ""),
                "export LOCKER_JAVA_OPTIONS=-Duser.home=$PWD/own; \"$0\" run a -- true");

        assertThat(file("own/.local/state/locker/locker.db")).exists();
    }

    @Test
    void aRelativeAddressFollowsTheCallersUserDir() throws IOException {
        Files.createDirectory(file("app"));

        shell(Map.of("JAVA_TOOL_OPTIONS", "-Duser.dir=" + file("app")), "\"$0\" run --at file:locks a -- true");

        assertThat(file("app/locks/locker.db")).exists();
    }

    @Test
    void theCallersSecurityPropertiesCountAfterAnyOtherOption() throws IOException {
        Path security = Files.writeString(file("security"), "ssl.TrustManagerFactory.algorithm=Unknown\n");
        Map<String, String> environment = new HashMap<>(WITHOUT_CACHE);
        environment.put("JAVA_TOOL_OPTIONS", "-Duser.language=en '-Djava.security.properties=" + security + "'");
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            TestProcess run = shell(environment, "\"$0\" ls --at rediss://127.0.0.1:" + server.getLocalPort());

            assertThat(run.err()).contains("DefaultSSLContext");
        }
    }

    @Test
    void aLargeEnvironmentAndAClosedInputStopNoCommand() {
        TestProcess run = shell(Map.of(), """
                ulimit -s 4096
                for name in A B C D E; do export "$name=$(printf %0100000d 0)"; done
                "$0" run a -- sh -c 'echo ${#E}; head -c 1' <&-
                """);

        assertThat(run.out()).as(run.err()).isEqualTo("100000\n");
    }

    @Test
    void anOldJavaHomeIsLeftToTheCommand() throws IOException {
        Path old = Files.createDirectories(file("old/bin")).resolve("java");
        Files.writeString(old, "#!/bin/sh\necho 'openjdk version \"1.8.0_392\"' >&2\n");
        assertThat(old.toFile().setExecutable(true)).isTrue();
        String path = file("old/bin") + ":" + System.getProperty("java.home") + "/bin:" + System.getenv("PATH");

        TestProcess run =
                shell(Map.of("JAVA_HOME", file("old").toString(), "PATH", path), "\"$0\" run a -- printenv JAVA_HOME");

        assertThat(run.out()).as(run.err()).isEqualTo(file("old") + "\n");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aLimitThatStopsJavaIsReported() {
        TestProcess run = shell(Map.of(), "ulimit -v 300000; \"$0\" run a -- true");

        assertThat(run.exitCode()).isEqualTo(78);
        assertThat(run.err()).contains("Java does not start", "ulimit -v").doesNotEndWith("why=\n");
    }

    /** Without Linux's copy of the environment, only their names keep the launcher's variables from the command. */
    @Test
    void theLauncherAssignsOnlyToNamesOfItsOwn() throws IOException {
        String code = Files.readString(LAUNCHER).replaceAll("(?m)(^|\\s)#.*", "");

        assertThat(Pattern.compile("(?:^\\s*|[)|&] |for )([a-z]\\w*)(?:=| in |; do)", Pattern.MULTILINE)
                        .matcher(code)
                        .results()
                        .map(found -> found.group(1)))
                .isEmpty();
    }
}
