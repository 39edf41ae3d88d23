package io.locker.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.TestProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the JVM that the script {@code locker} gives a node. With {@code -version}, that JVM needs no classes. */
@DisabledOnOs(OS.WINDOWS)
@Tag("ci")
@Tag("each-java")
final class ServerLauncherTest {
    @ParameterizedTest
    @CsvSource({
        "LOCKER_JAVA_OPTIONS, -XX:MaxRAMPercentage=60, G1",
        "LOCKER_JAVA_OPTIONS, -XX:+UseSerialGC, Serial",
        "LOCKER_JAVA_OPTIONS, @options, Parallel",
        "JAVA_TOOL_OPTIONS, \"-XX:+UseParallelGC\", Parallel",
        "JDK_JAVA_OPTIONS, -XX:+UseParallelGC, Parallel"
    })
    void aSmallMachineGetsG1UnlessTheOperatorChooses(
            String variable, String option, String collector, @TempDir Path home) throws IOException {
        Path launcher = Files.copy(Path.of("..", "locker"), home.resolve("locker"));
        Files.createFile(home.resolve("locker-server.jar"));
        Files.writeString(home.resolve("options"), "-XX:+UseParallelGC");

        String output = TestProcess.command("sh", launcher.toString(), "server")
                .directory(home)
                .environment(variables -> {
                    variables.keySet().removeIf(name -> name.endsWith("_OPTIONS"));
                    variables.put("JAVA_HOME", System.getProperty("java.home"));
                    variables.put("LOCKER_JAVA_OPTIONS", "-XX:ActiveProcessorCount=1 -Xlog:gc -version");
                    variables.merge(variable, option, (last, first) -> first + " " + last);
                })
                .run()
                .requireSuccess();

        assertThat(output).contains("Using " + collector);
    }

    @ParameterizedTest
    @CsvSource({"LC_ALL, ''", "LANG, C", "LANG, xx_XX.UTF-8"})
    void withoutAUsableLocalePathsAreUtf8(String variable, String locale, @TempDir Path home) throws IOException {
        Path launcher = Files.copy(Path.of("..", "locker"), home.resolve("locker"));
        Files.createFile(home.resolve("locker-server.jar"));

        String output = TestProcess.command("sh", launcher.toString(), "server")
                .environment(variables -> {
                    variables.keySet().removeIf(name -> name.matches("LANG|LC_.*|.*_OPTIONS"));
                    variables.put(variable, locale);
                    variables.put("JAVA_HOME", System.getProperty("java.home"));
                    variables.put("LOCKER_JAVA_OPTIONS", "-XshowSettings:properties -version");
                })
                .run()
                .requireSuccess();

        assertThat(output).contains("sun.jnu.encoding = UTF-8");
    }
}
