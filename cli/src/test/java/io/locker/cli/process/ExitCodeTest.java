package io.locker.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.TestProcess;
import java.lang.ProcessBuilder.Redirect;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each way to end has its exit code, and each fault one sentence. */
final class ExitCodeTest extends CommandTest {

    @Nested
    @Tag("each-java")
    class OfTheCommand {

        @Test
        void isThatOfTheChild() {
            assertThat(run("a", "--", "sh", "-c", "exit 42").exitCode()).isEqualTo(42);
        }

        @Test
        void isZeroWhenTheChildSucceeds() {
            TestProcess run = run("a", "--", "true");
            assertThat(run.exitCode()).isZero();
            assertThat(run.out()).isEmpty();
            assertThat(run.err()).isEmpty();
        }

        @Test
        void reportsTheSignalThatEndedTheChild() {
            assertThat(run("a", "--", "sh", "-c", "kill -KILL $$").exitCode()).isEqualTo(137);
        }
    }

    @Nested
    @Tag("ci")
    class OfABadCommandLine {

        @ParameterizedTest(name = "{0}")
        @CsvSource(delimiter = '|', textBlock = """
                run                               | 64  | locker run requires a lock name.
                run --wait soon a -- true         | 64  | A duration must be a number of seconds
                run --wait backup -- true         | 64  | A duration must be a number of seconds
                --at file: ls                     | 64  | An option must follow its command, as in: locker COMMAND --at.
                run ' ' -- true                   | 64  | A lock name must not be blank.
                run '' -- true                    | 64  | A lock name must not be empty.
                run a -- no-such-command-anywhere | 127 | The command was not found.
                run a -- ./no/such/file           | 127 | The command was not found.
                run a -- /etc/passwd              | 126 | The command cannot be executed.
                run a -- /                        | 126 | The command cannot be executed.
                run --at nonsense a -- true       | 78  | An address must begin with a scheme and a colon
                run --at memory: a -- true        | 78  | Other processes cannot share locks in memory
                run --at foo:bar a -- true        | 78  | No backend on the class path supports this scheme.
                ls --at foo:bar |78| No backend on the class path supports this scheme. scheme=foo known=[etcd, etcds, \
                file, jdbc, kafka, kubernetes, locker, lockers, mariadb, memory, memory-log, mongodb, mongodb+srv, \
                mysql, nis, postgres, postgresql, rabbitmq, rabbitmqs, redis, redis-sentinel, rediss, \
                rediss-sentinel, valkey, valkeys, zookeeper, zookeepers]
                ls --at jdbc:h2:mem:a             | 78  | Other processes cannot share locks in memory
                run --at file:/?x=1 a -- true | 78  | The address has a parameter that this backend does not support.
                run --at file:/dev/null/x a -- true | 69 | The database directory cannot be used
                ls --at file:/dev/null/x          | 69  | The database directory cannot be used
                nonsense                          | 64  | Unknown command.
                ls --nonsense                     | 64  | Unknown option.
                show                              | 64  | Missing required parameter: 'NAME'
                show ' a'                         | 64  | A lock name must not begin or end with white space.
                unlock a                          | 64  | Missing required option: '--reason=TEXT'
                unlock a --reason x               | 64  | Breaking a lock requires --force.
                unlock --force a --reason ' '     | 64  | --reason must not be blank
                wait --timeout -1s a              | 64  | A duration must not be negative.
                watch --every 0s                  | 64  | This duration must be at least 1ms.
                completion fish                   | 64  | The shell must be bash or zsh.
                """)
        void aUsageErrorPrintsOneSentenceAndSetsTheExitCode(String words, int code, String sentence) {
            assertRefused(locker(split(words)), code, sentence);
        }

        @Test
        @Tag("each-java")
        void withAMissingFileForTlsIsRefused() {
            List<String> words =
                    List.of(Installation.shared().command().get(0), "ls", "--at", "etcds://127.0.0.1?ca=none");
            // One start does not pay for a cache of the classes of etcd.
            assertRefused(start(words, WITHOUT_CACHE, Redirect.PIPE), 78, "A TLS file cannot be read.");
        }

        private static void assertRefused(TestProcess locker, int code, String sentence) {
            assertThat(locker.exitCode()).as(locker.err()).isEqualTo(code);
            assertThat(locker.err()).startsWith("locker: " + sentence).endsWith("\n");
            assertThat(locker.err().lines()).hasSize(1);
            assertThat(locker.out()).isEmpty();
        }

        /** Words as a shell would see them; a pair of quotes may hold one word. */
        private static String[] split(String words) {
            return Arrays.stream(words.split(" (?=(?:[^']*'[^']*')*[^']*$)"))
                    .map(word -> word.replace("'", ""))
                    .toArray(String[]::new);
        }

        @Test
        void withControlCharactersIsRefused() {
            TestProcess locker = run("a\nb", "--", "true");
            assertThat(locker.exitCode()).isEqualTo(64);
            assertThat(locker.err()).startsWith("locker: A lock name must not contain control characters.");
        }

        @Test
        void withATooLongNameIsRefused() {
            TestProcess locker = run("a".repeat(256), "--", "true");
            assertThat(locker.exitCode()).isEqualTo(64);
            assertThat(locker.err()).startsWith("locker: A lock name must have at most 255 characters.");
        }

        @Test
        void showsAStackTraceOnlyWhenDebugging() {
            TestProcess locker = start(
                    Stream.concat(Installation.shared().command().stream(), List.of("run", "a").stream())
                            .toList(),
                    Map.of("LOCKER_DEBUG", "1"),
                    Redirect.PIPE);
            assertThat(locker.exitCode()).isEqualTo(64);
            assertThat(locker.err()).contains("\n    at io.locker.cli.");
        }
    }

    @Nested
    @Tag("ci")
    @Tag("each-java")
    class OfABadEnvironment {

        @Test
        void namesAnInvalidAddress() {
            TestProcess locker = start(
                    List.of(Installation.shared().command().get(0), "ls"),
                    Map.of("LOCKER_AT", "nonsense"),
                    Redirect.PIPE);
            assertThat(locker.exitCode()).isEqualTo(78);
            assertThat(locker.err()).contains("address=nonsense");
        }

        @Test
        void namesARequestTimeoutThatIsOutOfRange() {
            TestProcess locker = start(
                    List.of(Installation.shared().command().get(0), "run", "a", "--", "true"),
                    Map.of("LOCKER_REQUEST_TIMEOUT", "11m"),
                    Redirect.PIPE);
            assertThat(locker.exitCode()).isEqualTo(78);
            assertThat(locker.err()).contains("LOCKER_REQUEST_TIMEOUT", "found=11m");
        }
    }

    @Nested
    @Tag("each-java")
    class OfABusyLock {

        @Test
        void aBusyLockGivesTheRequestedExitCodeAndNamesTheHolder() {
            TestProcess holder = hold("a");
            TestProcess late = run("--no-wait", "--conflict-exit-code", "3", "a", "--", "true");
            assertThat(late.exitCode()).isEqualTo(3);
            assertThat(late.err())
                    .startsWith("locker: The lock is not free. name=a holder=")
                    .contains(":" + holder.pid() + " purpose=sh");
        }
    }
}
