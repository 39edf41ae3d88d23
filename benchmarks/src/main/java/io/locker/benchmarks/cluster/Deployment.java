package io.locker.benchmarks.cluster;

import io.locker.testkit.Await;
import io.locker.testkit.server.TestServer;
import java.time.Duration;
import java.util.List;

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

    default void awaitHealthy() {
        Await.until(Duration.ofSeconds(90), "the servers of " + address() + " are healthy", () -> {
            Await.letPass(Duration.ofMillis(250)); // a check is too costly to repeat at once
            return isHealthy();
        });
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
    }
}
