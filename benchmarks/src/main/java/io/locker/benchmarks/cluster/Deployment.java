package io.locker.benchmarks.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.locker.testkit.Await;
import io.locker.testsupport.server.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A replicated backend on this machine, and the steps that its operator takes. For use by one thread. */
public interface Deployment extends AutoCloseable {
    /** Returns the address for a client. It names all current servers. */
    String address();

    /** Returns all current servers, including those that only monitor others. */
    List<TestServer> servers();

    /** Returns the server that writes Locker's data. The deployment must be healthy. */
    TestServer leader();

    /** Returns whether there is one leader, and the deployment would survive its failure. */
    boolean isHealthy();

    /** Returns what the servers say about their health, for the message of a failure. */
    default String describeHealth() {
        return "unknown";
    }

    /** Waits until the deployment is healthy. A failure carries the servers' logs, which {@link #close} deletes. */
    default void awaitHealthy() {
        try {
            Await.until(Duration.ofSeconds(90), "the servers are healthy", () -> {
                Await.letPass(Duration.ofMillis(500)); // a check is too costly to repeat at once
                return isHealthy();
            });
        } catch (Await.OutOfTime e) {
            List<String> logs = servers().stream().map(Deployment::endOfLog).toList();
            throw new IllegalStateException(
                    "The servers did not become healthy. address=" + address() + " health=" + describeHealth()
                            + " logs=" + logs,
                    e);
        }
    }

    private static String endOfLog(TestServer server) {
        try {
            List<String> lines = Files.readAllLines(server.directory().resolve("server.log"), ISO_8859_1);
            return "\n" + server + "\n"
                    + String.join("\n", lines.subList(Math.max(0, lines.size() - 30), lines.size()));
        } catch (IOException e) {
            return e.toString();
        }
    }

    /** Returns the proxies between the servers; empty if the servers reach each other directly. */
    default Optional<PeerNetwork> network() {
        return Optional.empty();
    }

    /** Replaces a failed leader. Does nothing if the servers elect one themselves. */
    default void promoteStandby() {}

    /** Brings back a leader that was killed or frozen. */
    default void bringBack(TestServer formerLeader) {
        if (formerLeader.isAlive()) {
            formerLeader.thaw();
        } else {
            formerLeader.restart();
        }
    }

    /** Stops a server cleanly, as a service manager does, and waits for its end. */
    default void shutDown(TestServer server) {
        server.terminate();
    }

    @Override
    default void close() {
        servers().forEach(TestServer::close);
        network().ifPresent(PeerNetwork::close);
    }
}
