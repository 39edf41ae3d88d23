package io.locker.server.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.server.SecurityConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the parsing of settings that are written as in a shell. */
final class ShellValueParserTest {
    private static final Map<String, String> HOME = Map.of("HOME", "/home/me", "DISK", "/disk");

    @TempDir
    Path root;

    private Path data(Map<String, String> environment, String... args) {
        return new ServerConfigReader(Settings.read(List.of(args), environment), environment)
                .config()
                .data();
    }

    private Path inFile(String text) throws IOException {
        return data(
                HOME, "--config", Files.writeString(root.resolve("conf"), text).toString());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '^',
            value = {
                "/srv/locks   # fast disk|/srv/locks",
                "/srv/locks #fast disk|/srv/locks",
                "/srv/locks#1|/srv/locks#1",
                "\"/srv/locks\"|/srv/locks",
                "'/srv/locks'|/srv/locks",
                "\"/srv/my locks # 1\"  # fast disk|/srv/my locks # 1",
                "/srv/my locks|/srv/my locks",
                "\u00a0/srv/locks\u00a0|/srv/locks",
                "/srv/locks\u200b|/srv/locks",
                "~/locks|/home/me/locks",
                "\"~/locks\"|/home/me/locks",
                "~|/home/me",
                "$HOME/locks|/home/me/locks",
                "${DISK}/locks|/disk/locks",
                "\"$DISK/locks\"|/disk/locks",
                "'/srv/$DISK'|/srv/$DISK",
                "/srv/C$/locks|/srv/C$/locks",
            })
    void aValueIsParsedAsInAShellInEverySource(String written, String meant) throws IOException {
        Map<String, String> environment = new HashMap<>(HOME);
        environment.put("LOCKER_SERVER_DATA", written + "\r");

        assertThat(inFile("data = " + written + "\r\nhttp-port = 1\r\n")).isEqualTo(Path.of(meant));
        assertThat(data(environment)).isEqualTo(Path.of(meant));
        assertThat(data(HOME, "--data", written)).isEqualTo(Path.of(meant));
        assertThat(data(HOME, "--data=" + written)).isEqualTo(Path.of(meant));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '^',
            value = {
                "\"/srv/locks|A quoted value must end with a matching quote.",
                "\"/srv/locks\" /srv/more|A quoted value must end with a matching quote.",
                "/srv/locks\"|The path begins or ends with punctuation; if that is intended, use single quotes.",
                "\u201c/srv/locks\u201d|The path begins or ends with punctuation; if that is intended,"
                        + " use single quotes.",
                "/srv/locks;|The path begins or ends with punctuation; if that is intended, use single quotes.",
                "/srv/locks ; fast|A comment must begin with #; if this is not a comment, quote the value.",
                "/srv/locks // fast|A comment must begin with #; if this is not a comment, quote the value.",
                "/srv/my\u00a0locks|The value contains an invisible character; retype it. character=U+00A0 index=7",
                "~ann/locks|~user is not expanded; write the full path.",
                "$NOWHERE/locks|The environment variable is not set or is empty. variable=NOWHERE",
                "${HOME:-/x}/locks|The environment variable is not set or is empty. variable=HOME:-/x",
                "$(pwd)/locks|Command substitution is not supported. index=0",
                "`pwd`/locks|Command substitution is not supported. index=0",
                "file:/srv/locks|The value must be a path, not an address.",
                "\"\"|The value is empty; specify a value or omit the setting.",
                "# /srv/locks|The value is empty; specify a value or omit the setting.",
            })
    void anInvalidValueIsRefusedWithItsLineAndTheCause(String written, String why) {
        assertThatThrownBy(() -> inFile("# where it is\n\ndata = " + written + "\n"))
                .isInstanceOf(SettingException.class)
                .hasMessageStartingWith("The setting is invalid. setting=data value=" + written)
                .hasMessageEndingWith("where=\"" + root.resolve("conf") + " line 3\" detail=" + why);
        assertThatThrownBy(() -> data(Map.of("HOME", "/home/me", "LOCKER_SERVER_DATA", written)))
                .hasMessageEndingWith("where=\"LOCKER_SERVER_DATA\" detail=" + why);
        assertThatThrownBy(() -> data(HOME, "--data", written)).hasMessageEndingWith("where=\"--data\" detail=" + why);
    }

    @ParameterizedTest
    @ValueSource(strings = {"data", "nodes", "access-rules", "tls-cert", "audit-file", "cluster"})
    void anEmptyArgumentIsRefusedInsteadOfIgnored(String key) {
        assertThatThrownBy(() -> {
                    Settings settings = Settings.read(List.of("--" + key, ""), HOME);
                    new ServerConfigReader(settings, HOME).config();
                    new SecurityConfigReader(settings).security();
                })
                .isInstanceOf(SettingException.class)
                .hasMessageContaining("setting=" + key)
                .hasMessageEndingWith("The value is empty; specify a value or omit the setting.");
    }

    @Test
    void anEmptyEnvironmentVariableCountsAsUnset() {
        Settings settings = Settings.read(List.of(), Map.of("LOCKER_SERVER_TLS_CERT", ""));

        assertThat(settings.path(Setting.TLS_CERT)).isEmpty();
    }

    @Test
    void allPathsAreParsedLikeTheDataDirectory() {
        Settings settings = Settings.read(
                List.of("--access-rules", "~/rules # who", "--access-tokens='/t'", "--audit-file", "\"$DISK/audit\""),
                HOME);

        SecurityConfig security = new SecurityConfigReader(settings).security();

        assertThat(security.access().orElseThrow().rules()).isEqualTo(Path.of("/home/me/rules"));
        assertThat(security.access().orElseThrow().tokens()).contains(Path.of("/t"));
        assertThat(security.audit()).contains(Path.of("/disk/audit"));
    }

    @Test
    void aFileSavedByAnotherEditorIsParsedCorrectly() throws IOException {
        assertThat(inFile("\ufeffdata = /srv/locks\r\n\u00a0http-port\u00a0= 8 # eight\r\n"))
                .isEqualTo(Path.of("/srv/locks"));
        assertThat(data(Map.of("HOME", root.toString()), "--config", "~/conf")).isEqualTo(Path.of("/srv/locks"));
    }

    @Test
    void aSettingMayContinueOnTheNextLine() throws IOException {
        Path file = Files.writeString(root.resolve("conf"), "nodes = a, \\\n   b\n# no more \\\nhost = b\nhost = a\n");

        assertThat(new ServerConfigReader(Settings.read(List.of("--config", file.toString()), HOME), HOME)
                        .config()
                        .cluster()
                        .nodes())
                .hasSize(2);
    }

    @Test
    void theLineOfAnUnknownSettingIsReported() {
        assertThatThrownBy(() -> inFile("host = a\n\ndata-dir = /srv\n"))
                .hasMessageContaining("setting=data-dir where=\"" + root.resolve("conf") + " line 3\"");
    }

    @Test
    void aRelativeHomeDirectoryIsRefused() {
        assertThatThrownBy(() -> data(Map.of("XDG_STATE_HOME", "~/states")))
                .hasMessageEndingWith("Set --data, because XDG_STATE_HOME is not an absolute path: ~/states");
    }

    /** Earlier versions did not parse the value, and created a directory with its literal text as the name. */
    @Test
    void aLogStoredUnderTheUnparsedValueIsNotIgnored() throws IOException {
        Path meant = root.resolve("locks");
        Path literal = Files.createDirectories(root.resolve("locks   # fast disk"));
        String written = "data = " + literal + "\n";
        assertThat(inFile(written)).isEqualTo(meant);

        Files.createDirectories(literal.resolve("log"));

        assertThatThrownBy(() -> inFile(written))
                .isInstanceOf(SettingException.class)
                .hasMessageEndingWith("There is a log in a directory named after the unparsed value;"
                        + " move the log to the intended directory, or delete it. found=\"" + literal
                        + "\" meant=\""
                        + meant + '"');
        assertThat(inFile("data = '" + literal + "'")).isEqualTo(literal);
    }
}
