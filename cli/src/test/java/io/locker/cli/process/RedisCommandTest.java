package io.locker.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The command on Redis: only the address is another. */
@Tag("ci")
final class RedisCommandTest extends ServerBackendCommandTest {
    private static final String PASSWORD = "geheim";

    private final TestServer server = TestServers.own(RedisLaunchConfig.PLAIN.with("--requirepass", PASSWORD));

    @AfterEach
    void endServer() {
        server.close();
    }

    private String with(String password) {
        return "redis://:" + password + "@127.0.0.1:" + server.port();
    }

    @Override
    String at() {
        return with(PASSWORD);
    }

    @Test
    void onlyTheCommandReportsALoss() {
        TestProcess holder = hold("a");
        assertThat(locker("unlock", "--force", "a", "--reason", "a test").exitCode())
                .isZero();
        assertThat(holder.exitCode()).isEqualTo(79);
        assertThat(holder.err())
                .contains("The lock was lost")
                .containsOnlyOnce("locker: ")
                .doesNotContain("WARNING");
    }

    @Nested
    class OfAFault {

        @Test
        void thePauseAfterARestartIsExplained() {
            TestProcess holder = run("--ttl", "2m", "a", "--", "sh", "-c", "echo began; sleep 600");
            holder.awaitOut("began");
            server.kill();
            server.restart();
            assertThat(holder.exitCode()).isEqualTo(79);

            TestProcess run = run("--no-wait", "b", "--", "true");
            TestProcess wait = locker("wait", "--timeout", "100ms", "b");
            TestProcess doctor = locker("doctor");

            wait.awaitErr("waiting until that pause ends. remaining=");
            run.awaitErr("waiting until that pause ends. remaining=");
            assertThat(run.err()).contains("because a failover or a restart");
            assertThat(doctor.exitCode()).isOne();
            assertThat(doctor.out()).contains("Redis grants no lock for now", "No lock was tried");
        }

        @Test
        void runAndWaitSitOutAPauseWhateverTheirLimit() {
            TestProcess holder = run("--ttl", "2m", "a", "--", "sh", "-c", "echo began; sleep 600");
            holder.awaitOut("began");
            server.kill();
            server.restart();
            assertThat(holder.exitCode()).isEqualTo(79);

            // The pause counts from the restart, so a slow machine may find it over.
            String shorter = at() + "?maxGrantPause=5s";
            List<TestProcess> delayed = List.of(
                    locker("run", "--at", shorter, "--no-wait", "b", "--", "true"),
                    locker("run", "--at", shorter, "--wait", "100ms", "c", "--", "true"),
                    locker("wait", "--at", shorter, "--timeout", "100ms", "d"));

            for (TestProcess command : delayed) {
                assertThat(command.exitCode()).as(command.err()).isZero();
                assertThat(command.err().lines()).hasSizeLessThan(2);
            }
        }

        @Test
        void anUnreachableServerIsReportedInOneSentence() {
            server.kill();
            for (List<String> words : List.of(List.of("run", "a", "--", "true"), List.of("ls"))) {
                TestProcess locker = locker(words.toArray(String[]::new));

                assertThat(locker.exitCode()).isEqualTo(69);
                assertThat(locker.err()).startsWith("locker: Redis cannot be reached. address=127.0.0.1:");
                assertThat(locker.err().lines()).hasSize(1);
            }
        }

        @ParameterizedTest
        @CsvSource({"run a -- true", "ls", "show a"})
        void aWrongPasswordIsReportedButNotPrinted(String words) {
            List<String> all = new ArrayList<>(List.of(words.split(" ", -1)));
            all.addAll(1, List.of("--at", with("falsch")));
            TestProcess locker = locker(all.toArray(String[]::new));

            assertThat(locker.exitCode()).isEqualTo(69);
            assertThat(locker.err())
                    .startsWith("locker: Authentication with Redis failed; check the user name and password.")
                    .doesNotContain("falsch");
            assertThat(locker.err().lines()).hasSize(1);
        }

        @ParameterizedTest
        @CsvSource(
                delimiter = '|',
                value = {
                    "redis:|The address must name a host",
                    "redis://geheim@host/x|The path of a Redis address must be a database number.",
                    "redis://geheim@host?x=1|The address has a parameter that this backend does not support.",
                    "redis-sentinel://geheim@host|A Sentinel address must name the monitored primary",
                })
        void anInvalidAddressIsRefused(String address, String sentence) {
            TestProcess locker = run("--at", address, "a", "--", "true");

            assertThat(locker.exitCode()).isEqualTo(78);
            assertThat(locker.err()).startsWith("locker: " + sentence).doesNotContain(PASSWORD);
            assertThat(locker.err().lines()).hasSize(1);
        }
    }
}
