package io.locker.server.process;

import io.locker.server.OneAtATime;
import io.locker.server.remote.RemoteSubject;
import io.locker.testkit.ServiceContract;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;

/** The service contract on three node processes that are shared by the whole suite. */
@OneAtATime
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ThreeProcessesServiceContractTest extends ServiceContract {
    private ProcessCluster nodes;

    @BeforeAll
    void start() {
        nodes = ProcessCluster.start(3);
    }

    @AfterAll
    void stop() {
        nodes.close();
    }

    @Override
    protected ServiceSubject newSubject() {
        return new RemoteSubject(nodes.uri());
    }
}
