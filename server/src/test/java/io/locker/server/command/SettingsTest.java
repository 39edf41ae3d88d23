package io.locker.server.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.server.NodeAddress;
import io.locker.server.ServerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SettingsTest {
    private static final Map<String, String> HOME = Map.of("HOME", "/home/me");

    private static ServerConfig config(Map<String, String> environment, String... args) {
        return new ServerConfigReader(Settings.read(List.of(args), environment), environment).config();
    }

    @Test
    void theDefaultIsOneNodeOnTheLoopback() {
        ServerConfig config = config(HOME);

        NodeAddress self = new NodeAddress("127.0.0.1", 7422, 7420, 7421);
        assertThat(config.self()).isEqualTo(self);
        assertThat(config.listen()).isEqualTo("127.0.0.1");
        assertThat(config.cluster().nodes()).containsExactly(self);
        assertThat(config.cluster().founded()).isTrue();
        assertThat(config.data()).isEqualTo(Path.of("/home/me/.local/state/locker/server"));
    }

    @Test
    void aFlagAlsoTakesItsValueAsTheNextArgument() {
        Settings settings = Settings.read(List.of("--log-holds", "false", "--join", "--insecure"), HOME);

        assertThat(settings.isOn(Setting.LOG_HOLDS)).isFalse();
        assertThat(settings.isOn(Setting.JOIN)).isTrue();
        assertThat(settings.isOn(Setting.INSECURE)).isTrue();
    }

    @Test
    void xdgStateHomeIsRespected() {
        assertThat(config(Map.of("HOME", "/home/me", "XDG_STATE_HOME", "/states"))
                        .data())
                .isEqualTo(Path.of("/states/locker/server"));
    }

    @Test
    void argumentsOverrideTheEnvironmentWhichOverridesTheFile(@TempDir Path root) throws IOException {
        Path file = Files.writeString(root.resolve("locker.conf"), "grpc-port=1\nhttp-port=2\npeer-port = 3\n");
        Map<String, String> environment =
                Map.of("LOCKER_SERVER_GRPC_PORT", "11", "LOCKER_SERVER_HTTP_PORT", "12", "HOME", "/h");

        ServerConfig config = config(environment, "--config", file.toString(), "--grpc-port=111");

        assertThat(config.self()).isEqualTo(new NodeAddress("127.0.0.1", 3, 111, 12));
    }

    @Test
    void nodesAreReadWithTheirPorts() {
        ServerConfig config = config(HOME, "--host", "b", "--nodes", "a, b,c:1/2/3");

        assertThat(config.cluster().nodes())
                .containsExactly(
                        new NodeAddress("a", 7422, 7420, 7421),
                        new NodeAddress("b", 7422, 7420, 7421),
                        new NodeAddress("c", 1, 2, 3));
    }

    @Test
    void aJoiningNodeNeedNotBeInTheNodeList() {
        ServerConfig config = config(HOME, "--host", "d", "--nodes", "a,b,c", "--join");

        assertThat(config.cluster().founded()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "data|Unexpected argument; a setting must begin with two dashes. word=data",
                "--grpc-prot 1|There is no such setting. setting=grpc-prot where=\"the command line\"",
                "--data|The setting requires a value. setting=--data",
                "--host a --host b|A setting must not be repeated on the command line. setting=--host",
                "--grpc-port x|setting=grpc-port value=x where=\"--grpc-port\" "
                        + "detail=The value must be a number from 1 to 65535.",
                "--peer-port 65536|The value must be a number from 1 to 65535.",
                "--join=maybe|The value must be true or false.",
                "--nodes a,b|The list must include this node. node=127.0.0.1:7422/7420/7421",
                "--host a --nodes a,a|The list must not name a node twice.",
                "--host a --nodes a,b:x|A node address must have the form host:peer/grpc/http." + " address=b:x port=x",
                "--host a --nodes a,b,c,d,e,f,g,h|A cluster must have at most 7 nodes.",
                "--config /nowhere/x|The configuration file cannot be read. file=/nowhere/x",
                "--election-timeout-ms 1|The value must be a duration from 100 ms to 1 min.",
            })
    void anInvalidSettingIsReportedInOneSentence(String args, String told) {
        assertThatThrownBy(() -> config(HOME, args.split(" ")))
                .isInstanceOf(SettingException.class)
                .message()
                .contains(told)
                .hasLineCount(1);
    }

    @Test
    void anInvalidPathIsRefused(@TempDir Path root) throws IOException {
        Path file = Files.writeString(root.resolve("locker.conf"), "data=/var/\\u0000\n");

        assertThatThrownBy(() -> config(HOME, "--config", file.toString()))
                .isInstanceOf(SettingException.class)
                .hasMessageContaining("setting=data")
                .hasMessageEndingWith("The value is not a valid path.");
    }

    @Test
    void anUnknownSettingIsRefusedInAFileToo(@TempDir Path root) throws IOException {
        Path file = Files.writeString(root.resolve("locker.conf"), "grcp-port=1\n");

        assertThatThrownBy(() -> config(HOME, "--config", file.toString()))
                .isInstanceOf(SettingException.class)
                .hasMessageContaining("setting=grcp-port where=\"" + file);
    }

    @ParameterizedTest
    @CsvSource({"TRUE, true", "True, true", "FALSE, false", "fAlse, false"})
    void aBooleanMayHaveAnyLetterCase(String text, boolean expected, @TempDir Path root) throws IOException {
        Path file = Files.writeString(root.resolve("locker.conf"), "log-holds=" + text);

        Settings settings = Settings.read(List.of("--config", file.toString(), "--join=" + text), HOME);

        assertThat(settings.isOn(Setting.LOG_HOLDS)).isEqualTo(expected);
        assertThat(settings.isOn(Setting.JOIN)).isEqualTo(expected);
    }
}
