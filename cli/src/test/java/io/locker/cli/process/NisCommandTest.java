package io.locker.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Hold;
import io.locker.testkit.Await;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.NisLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The command with the real servers and tools of NIS. */
@Tag("ci")
final class NisCommandTest extends CommandTest {
    private static final String YPCAT = "ypcat -d locker.test -h 127.0.0.1 ";

    private TestProcess serveMap(TestServer machine) {
        List<String> command = new ArrayList<>(NisLaunchConfig.inNetworkOf(machine));
        command.addAll(Installation.shared().command());
        command.addAll(List.of("nis-map", "--domain", NisLaunchConfig.DOMAIN));
        command.addAll(List.of(
                "--rpcbind", machine.directory().resolve("run/rpcbind.sock").toString()));
        return start(command, Map.of(), Redirect.PIPE);
    }

    @Test
    void theToolsOfNisShowWhoHoldsWhat() {
        try (TestServer machine = TestServers.own(NisLaunchConfig.rpcbindOnly());
                Locker ann = Locker.open(
                        at(), LockerOptions.defaults().withHolder("ann").withLease(Duration.ofMinutes(10)))) {
            UnaryOperator<String> shell = script -> NisLaunchConfig.shell(machine, script);
            TestProcess server = serveMap(machine).awaitErr("Serving the map");
            NisLaunchConfig.shell(machine, "ypbind -foreground >/dev/null 2>&1 &");
            Await.until(
                    "ypbind has found the server", () -> shell.apply("ypwhich").matches("(localhost|127.0.0.1)\n"));
            assertThat(shell.apply("ypcat locks.byname")).isEmpty();

            try (Hold hold = ann.lock("orders/42").tryAcquire().orElseThrow()) {
                String line = "name=orders/42 holder=ann held=.* token=" + hold.token() + " waiters=0\n";
                assertThat(shell.apply("ypcat locks.byname")).matches(line);
                assertThat(shell.apply(YPCAT + "-k locks.byname")).matches("orders/42 " + line);
                assertThat(shell.apply("ypmatch orders/42 locks.byname")).matches(line);
            }
            assertThat(shell.apply("ypmatch orders/42 locks.byname")).contains("No such key");
            assertThat(shell.apply("ypwhich -m")).contains("locks.byname 127.0.0.1");
            assertThat(shell.apply("yppoll locks.byname")).contains("has order number");

            server.signal("TERM");
            server.awaitEnd();
            assertThat(shell.apply("rpcinfo -p 127.0.0.1")).contains("100000").doesNotContain("100004");
        }
    }

    @Test
    @Tag("slow")
    void theMapServerDoesNotTakeThePlaceOfYpserv() {
        try (TestServer master = TestServers.own(NisLaunchConfig.master(List.of(), List.of("staff:x:50:")))) {
            assertThat(run("first", "--", "true").exitCode()).isZero();
            TestProcess server = serveMap(master);

            assertThat(server.exitCode()).isEqualTo(69);
            assertThat(server.err()).contains("Another server is registered");
            assertThat(NisLaunchConfig.shell(master, YPCAT + "group.byname")).isEqualTo("staff:x:50:\n");
        }
    }

    @Test
    @Tag("slow")
    void servingTheMapToANetworkRequiresTheAllowOption() {
        TestProcess server = locker(
                "nis-map", "--listen", "192.0.2.1", "--rpcbind", file("none").toString());

        assertThat(server.exitCode()).isEqualTo(64);
        assertThat(server.err()).contains("--allow");
    }

    @Test
    @Tag("slow")
    void commandsTakeTurnsInTheAccountsThatWerePrinted() throws IOException {
        Path secret = Files.writeString(file("secret"), "s".repeat(32));
        TestProcess accounts = locker("nis-accounts", "--secret-file", secret.toString());
        assertThat(accounts.exitCode()).isZero();
        try (TestServer master =
                TestServers.own(NisLaunchConfig.master(accounts.out().lines().toList(), List.of()))) {
            String at = master.url() + "?secretFile=" + secret;
            TestProcess first = run("--at", at, "job", "--", "sh", "-c", "echo held; exec sleep 300")
                    .awaitOut("held");
            locker("ls", "--at", at).awaitOut("job");
            assertThat(run("--at", at, "--no-wait", "job", "--", "true").exitCode())
                    .isEqualTo(75);
            assertThat(run("--at", at, "--shared", "other", "--", "true").exitCode())
                    .isEqualTo(77);
            TestProcess once = run("--at", at, "--once-per", "1h", "other", "--", "echo", "ran");
            assertThat(once.exitCode()).as(once.err()).isEqualTo(77);
            assertThat(once.out()).isEmpty();
            TestProcess second = run("--at", at, "job", "--", "true").awaitErr("job");

            first.signal("TERM");

            assertThat(second.exitCode()).isZero();
        }
    }
}
