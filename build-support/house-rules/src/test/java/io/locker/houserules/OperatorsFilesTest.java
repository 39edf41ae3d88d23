package io.locker.houserules;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.FileTree;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a command writes and deletes only what it was told to, or what it created itself. */
class OperatorsFilesTest {
    private static final Path ROOT = Repository.here().root();
    private static final String FILE_NAME = "([a-z][a-z0-9_.-]{1,30})";

    /** Runs every command. Each path that a command may write to is under DIR. */
    private static final String COMMANDS = """
            set -x
            PATH=$CHECKOUT:$PATH
            trap 'kill $(jobs -p) 2>/dev/null || true' EXIT
            start() {
                local ready=$1
                shift
                : >"$DIR/output"
                "$@" >>"$DIR/output" 2>&1 & started=$!
                until grep -q "$ready" "$DIR/output"; do
                    kill -0 $started || { cat "$DIR/output"; exit 1; }
                    sleep 0.2
                done 2>/dev/null
            }
            stop() { kill $started; wait $started || true; }
            refused() { if "$@"; then exit 1; fi; }

            export LOCKER_AT=file:$DIR/locks
            locker run --history nightly -- true
            locker setup
            locker ls nightly
            locker show nightly
            locker wait nightly
            locker unlock --force nightly --reason maintenance
            locker jobs nightly
            locker jobs --forget nightly
            locker top --once nightly
            locker doctor --prefix scratch --json >"$DIR/report" || test -s "$DIR/report"
            locker schema --schema billing >/dev/null
            locker completion bash >/dev/null
            (umask 077; echo 0123456789abcdef0123456789abcdef >"$DIR/secret")
            locker nis-accounts --secret-file "$DIR/secret" >/dev/null
            refused locker nis-map --domain office --rpcbind "$DIR/missing"
            locker demo --act 1 --svg "$DIR/picture" >/dev/null
            start http: locker ui --demo --listen 0; stop
            start held locker run nightly -- sh -c 'echo held; exec sleep 600'; holder=$started
            start nightly locker watch nightly; stop
            started=$holder; stop

            export LOCKER_AT=locker://127.0.0.1:$LOCKER_SERVER_GRPC_PORT
            node=127.0.0.1:$LOCKER_SERVER_PEER_PORT
            refused locker server --data .
            locker server check --data "$DIR/first"
            start ^ready locker server --data "$DIR/first"
            locker cluster status
            locker cluster add $node || true
            locker cluster transfer $node || true
            refused locker cluster remove $node
            refused locker cluster backup recovery/marker
            locker cluster backup "$DIR/saved"
            stop
            refused locker server restore "$DIR/saved" --cluster recovery --data recovery
            locker server restore "$DIR/saved" --cluster recovery --data "$DIR/second"
            locker server restore "$DIR/first" --cluster salvage --data "$DIR/third"
            start ^ready locker server --cluster recovery --data "$DIR/second"; stop
            """;

    @Test
    void theScriptRunsEveryCommandOfTheManual() throws IOException {
        List<String> documented =
                matches("(?m)^\\|`(locker [a-z-]+)`", Files.readString(ROOT.resolve("docs/operate/cli.md")));

        assertThat(documented).contains("locker run", "locker server");
        assertThat(COMMANDS).contains(documented);
    }

    @Test
    @Tag("ci")
    void noCommandChangesItsWorkingDirectory(@TempDir Path working, @TempDir Path given) throws IOException {
        for (String name : markerNames()) {
            Files.writeString(Files.createDirectory(working.resolve(name)).resolve("marker"), name);
        }
        Map<String, String> before = FileTree.describe(working);
        Map<String, String> environment = Map.of(
                "JAVA_HOME", System.getProperty("java.home"),
                "XDG_CACHE_HOME", given.resolve("cache").toString(),
                "CHECKOUT", ROOT.toString(),
                "DIR", given.toString(),
                "LOCKER_SERVER_GRPC_PORT", String.valueOf(TestServers.freePort()),
                "LOCKER_SERVER_HTTP_PORT", String.valueOf(TestServers.freePort()),
                "LOCKER_SERVER_PEER_PORT", String.valueOf(TestServers.freePort()));

        TestProcess.Result result = new Shell(working, environment)
                .run(Duration.ofMinutes(5), List.of("bash", "-euo", "pipefail", "-c", COMMANDS));

        assertThat(result.exitCode()).as(result.output()).isZero();
        assertThat(FileTree.describe(working).entrySet()).containsExactlyElementsOf(before.entrySet());
    }

    /** Returns each word of the script, and each string constant of the programs that could name a file. */
    private static Set<String> markerNames() throws IOException {
        Set<String> names = new TreeSet<>(List.of("temp", "tmp", "logs"));
        names.addAll(matches(FILE_NAME, COMMANDS));
        for (String module : List.of("server", "cli", "ui", "backends/remote", "backends/jdbc")) {
            try (Stream<Path> files = Files.walk(ROOT.resolve(module).resolve("src/main/java"))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    names.addAll(matches('"' + FILE_NAME + '"', Files.readString(file)));
                }
            }
        }
        return names;
    }

    private static List<String> matches(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
