package io.locker.server.remote;

import io.locker.testsupport.OrderedMultiLockContract;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Multi-locks that are taken in order, on the lock server. */
@Tag("ci")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
final class RemoteOrderedMultiLockTest extends OrderedMultiLockContract {
    private TestCluster cluster;

    @BeforeAll
    void start(@TempDir Path root) {
        cluster = TestCluster.start(root, 1);
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Override
    protected String newAddress() {
        return cluster.uri();
    }
}
