package io.locker.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.server.http.HttpClients.Answer;
import io.locker.server.http.HttpClients.Client;
import io.locker.testkit.Await;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.Programs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The Python client of the examples, against real nodes. */
@Timeout(240)
@Tag("ci")
final class PythonClientTest {
    private static final Path EXAMPLE = Path.of("../examples/python").toAbsolutePath();

    /** Holds the lock until a line arrives on standard input. Arguments: the wait, the lease, and the nodes. */
    private static final String HOLDER = """
            import locker, sys, threading
            try:
                with locker.Client(sys.argv[3:]).lock("a/b c", float(sys.argv[1]), float(sys.argv[2])) as hold:
                    threading.Thread(target=lambda: hold.lost.wait() and print("ended"), daemon=True).start()
                    print("held", hold.token)
                    sys.stdin.readline()
                print("released")
            except locker.LockerError as error:
                print(type(error).__name__, error)
            """;

    private static final String LOCK = "/v1/locks/a/b%20c";

    @TempDir
    Path root;

    private static TestProcess python(String... arguments) {
        List<String> command =
                new ArrayList<>(List.of(Programs.need("python", "python3").toString(), "-B", "-u"));
        command.addAll(List.of(arguments));
        return TestProcess.command(command).directory(EXAMPLE).start();
    }

    private static long token(TestProcess holder) {
        Await.until("a whole line", () -> holder.out().contains("\n"));
        assertThat(holder.out()).startsWith("held ");
        return Long.parseLong(holder.out().lines().findFirst().orElseThrow().substring("held ".length()));
    }

    private static int waiting(Client client) {
        return client.get(LOCK).json().path("waiting").asInt(-1);
    }

    @Test
    void theJobOfTheManualRunsAndReleasesItsLock() {
        try (HttpCluster cluster = HttpCluster.alone(root);
                TestProcess job = python("job.py", cluster.url(0))) {
            assertThat(job.exitCode()).as(job::out).isZero();
            assertThat(job.out()).containsPattern("step 2 with token \\d+");
            cluster.client().post("/v1/locks/reports/nightly/acquire", "{}").with(200);
        }
    }

    @Test
    void aClientWaitsItsTurnAndLearnsOfABreak() {
        try (HttpCluster cluster = HttpCluster.alone(root)) {
            Client client = cluster.client();
            Answer first = client.post(LOCK + "/acquire", "{\"ttl\":\"1h\"}").with(200);
            try (TestProcess impatient = python("-c", HOLDER, "0.2", "60", cluster.url(0))) {
                impatient.awaitOut("BusyError");
                assertThat(waiting(client)).isZero();
            }
            try (TestProcess holder = python("-c", HOLDER, "120", "20", cluster.url(0))) {
                Await.until("the client waits", () -> waiting(client) == 1);
                client.post(LOCK + "/release", "{\"session\":\"" + first.text("session") + "\"}")
                        .with(200);
                assertThat(token(holder)).isGreaterThan(first.token());

                client.post(LOCK + "/break", "{\"reason\":\"it hangs\"}").with(200);

                holder.awaitOut("ended").type("\n");
                holder.awaitOut("LostError").awaitOut("it hangs");
            }
        }
    }

    @Test
    void urlsOfTwoClustersAreAnError() {
        try (HttpCluster own = HttpCluster.alone(root.resolve("own"));
                HttpCluster other = HttpCluster.alone(root.resolve("other"));
                TestProcess holder = python("-c", HOLDER, "1", "60", own.url(0), other.url(0))) {
            Await.until("a whole line", () -> holder.out().contains("\n"));
            assertThat(holder.out()).contains("different clusters");
        }
    }

    @Test
    void aClientChangesItsClusterOnlyTogetherWithItsNodes() {
        String tries = """
                import locker, sys
                client = locker.Client(sys.argv[1:])
                for line in sys.stdin:
                    try:
                        with client.lock("a/b c", 0):
                            print(line.strip(), "held")
                    except locker.BusyError:
                        print(line.strip(), "busy")
                """;
        try (HttpCluster own = HttpCluster.alone(root.resolve("own"));
                HttpCluster other = HttpCluster.alone(root.resolve("other"));
                FaultProxy first = new FaultProxy(own.port(0));
                FaultProxy second = new FaultProxy(own.port(0));
                TestProcess client =
                        python("-c", tries, "http://127.0.0.1:" + first.port(), "http://127.0.0.1:" + second.port())) {
            own.client().post(LOCK + "/acquire", "{\"ttl\":\"1h\"}").with(200);
            client.type("none\n");
            client.awaitOut("none busy");

            first.leadTo(other.port(0));
            client.type("one\n");
            client.awaitOut("one busy");

            second.leadTo(other.port(0));
            client.type("both\n");
            client.awaitOut("both held");
        }
    }

    @Test
    void aClientThatReachesNoNodeGivesUpItsHold() {
        try (HttpCluster cluster = HttpCluster.alone(root);
                TestProcess holder = python("-c", HOLDER, "60", "6", cluster.url(0))) {
            holder.awaitOut("held");
            CompletableFuture<Void> resume = cluster.stall(0);
            try {
                holder.awaitOut("ended").type("\n");
            } finally {
                resume.complete(null);
            }
            holder.awaitOut("LostError");
        }
    }

    @Test
    void aHoldOutlastsItsLeaseAndTheLossOfTheLeader() {
        try (HttpCluster cluster = new HttpCluster(root, 3, HttpLimits.defaults())) {
            int leader = cluster.nodes().leader();
            String[] urls = {cluster.url(leader), cluster.url((leader + 1) % 3), cluster.url((leader + 2) % 3)};
            try (TestProcess holder = python("-c", HOLDER, "60", "20", urls[0], urls[1], urls[2])) {
                long token = token(holder);
                CompletableFuture<Void> resume = cluster.stall(leader);
                try {
                    cluster.nodes().stop(leader);

                    Await.always(
                            Duration.ofSeconds(21),
                            "the hold lasts",
                            () -> !holder.out().contains("ended"));

                    assertThat(cluster.client()
                                    .get(LOCK)
                                    .json()
                                    .path("holders")
                                    .path(0)
                                    .path("token")
                                    .asLong())
                            .isEqualTo(token);
                    holder.type("\n");
                    holder.awaitOut("released");
                    cluster.client().post(LOCK + "/acquire", "{}").with(200);
                } finally {
                    resume.complete(null);
                }
            }
        }
    }
}
